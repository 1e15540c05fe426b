/* The shared storage and the quorum of an imported design. */
#include <inttypes.h>
#include <string.h>

#include "import/design/draft.h"

/* DiskVolumeInfo, up to its first partition's drive letters. The numbers are little-endian; see
 * learn.microsoft.com/previous-versions/windows/desktop/mscs/diskvolumeinfo. */
enum { AT_COUNT = 0, AT_LENGTH = 16, AT_LETTERS = 28, VOLUME_BYTES = 32 };

/* From a list of numbers, or from one text with blanks between them. */
static bool read_volume(const struct cs_export_property *info, uint8_t bytes[VOLUME_BYTES])
{
    size_t count = 0;
    for (size_t i = 0; info != nullptr && i < info->count; i++) {
        for (const char *at = info->values[i]; *at != '\0' && count < VOLUME_BYTES;) {
            size_t length = strspn(at, "0123456789");
            if (length == 0 || length > 3) {
                return false;
            }
            for (size_t k = 0; k < length; k++) {
                bytes[count] = (uint8_t)(bytes[count] * 10 + (at[k] - '0'));
            }
            count++;
            at += length + strspn(at + length, " ");
        }
    }
    return count == VOLUME_BYTES;
}

static uint64_t number_at(const uint8_t *bytes, int length)
{
    uint64_t number = 0;
    while (length-- > 0) {
        number = number << 8 | bytes[length];
    }
    return number;
}

static void put_disk(struct cs_draft *draft, struct cs_text *out,
                     const struct cs_draft_resource *disk)
{
    uint8_t bytes[VOLUME_BYTES] = {0};
    cs_json_begin(out, nullptr, "{");
    cs_json_text(out, "Name", disk->name);
    if (read_volume(cs_export_find(&disk->parameters, "DiskVolumeInfo"), bytes) &&
        number_at(bytes + AT_COUNT, 4) == 1) {
        uint64_t megabytes = number_at(bytes + AT_LENGTH, 8) >> 20;
        bool is_small = megabytes < 1000;
        for (int letter = 0; letter < 26; letter++) {
            if (number_at(bytes + AT_LETTERS, 4) == 1U << letter) {
                cs_json_text(out, "Volume", cs_arena_printf(draft->arena, "%c:\\", 'A' + letter));
            }
        }
        cs_json_text(out, "Size",
                     cs_arena_printf(draft->arena, "%" PRIu64 " %s",
                                     is_small ? megabytes : (megabytes + 512) >> 10,
                                     is_small ? "MB" : "GB"));
    }
    cs_text_puts(out, "}");
}

/* Marks the networks of the iSCSI targets; whether they lead to all nodes. `is_routed`: a
 * target is on none of them. */
static bool find_targets(struct cs_draft *draft, bool *is_routed)
{
    const struct cs_export_table *table = cs_export_section(draft->configuration, CS_EXPORT_ISCSI);
    uint64_t nodes = 0;
    for (size_t i = 0; i < table->count; i++) {
        uint32_t address = cs_draft_address(cs_export_text(&table->rows[i], "TargetAddress"));
        if (address == 0) {
            address = cs_draft_address(cs_export_text(&table->rows[i], "TargetNodeAddress"));
        }
        int network = cs_draft_network_of(draft, address);
        if (network < 0 && address != 0) {
            *is_routed = true;
            cs_draft_leave_out(draft, cs_draft_address_text(draft, address),
                               "Route to the storage");
        }
        if (network >= 0 && draft->networks[network].iscsi_target == 0) {
            draft->networks[network].iscsi_target = address;
            nodes |= draft->networks[network].nodes;
        }
    }
    return nodes == draft->all_nodes;
}

static void put_iscsi(struct cs_draft *draft, struct cs_text *out)
{
    cs_json_text(out, "Type", "iSCSI");
    cs_json_begin(out, "Networks", "[");
    for (int i = 0; i < draft->n_networks; i++) {
        if (draft->networks[i].iscsi_target != 0) {
            cs_json_text(out, nullptr, draft->networks[i].name);
            cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                          "All disks are assumed to be on one iSCSI storage, reached over {}. Its "
                          "controllers and mirrors can't be seen from the cluster.",
                          draft->networks[i].name);
        }
    }
    cs_text_puts(out, "]");
    cs_json_begin(out, "Addresses", "[");
    for (int i = 0; i < draft->n_networks; i++) {
        if (draft->networks[i].iscsi_target != 0) {
            cs_json_begin(out, nullptr, "{");
            cs_json_text(out, "Network", draft->networks[i].name);
            cs_draft_put_address(draft, out, "Address", draft->networks[i].iscsi_target);
            cs_text_puts(out, "}");
        }
    }
    cs_text_puts(out, "]");
}

static void begin_storage(struct cs_draft *draft, struct cs_text *out)
{
    cs_json_begin(out, "Storage", "{");
    cs_json_text(out, "Name", "Shared storage");
    bool is_routed = false;
    if (find_targets(draft, &is_routed)) {
        put_iscsi(draft, out);
    } else if (cs_export_section(draft->configuration, CS_EXPORT_ISCSI)->count > 0) {
        if (!is_routed) {
            cs_draft_leave_out(draft, "iSCSI", "Route to the storage");
        }
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_ESSENTIAL,
                      "The storage is simulated as attached directly, because not every node is in "
                      "the subnet of an iSCSI target. Failures of networks don't affect it.",
                      nullptr);
    } else {
        cs_draft_note(draft, CS_IMPORT_ASSUMED, CS_DRAFT_DETAIL,
                      "All disks are assumed to be on one storage that is attached directly. Its "
                      "paths, controllers and mirrors are not in the export.",
                      nullptr);
    }
    cs_draft_note_path(draft, "Storage");
    cs_json_begin(out, "Disks", "[");
}

/* The disks of Available Storage have no resource in a design. */
static bool has_spare_disk(struct cs_draft *draft, struct cs_draft_resource *resource, int n_disks)
{
    if (resource->type != CS_DRAFT_DISK || n_disks == CS_DRAFT_DISKS) {
        cs_draft_note(draft, CS_IMPORT_LEFT_OUT, CS_DRAFT_DETAIL,
                      "{} of Available Storage [is|are] left out.", resource->exported);
        if (!cs_export_is(resource->row, "State", "Offline", 3)) {
            cs_draft_leave_out(draft, resource->exported, resource->type_name);
        }
        return false;
    }
    resource->name = cs_draft_rename(draft, resource->exported, CS_DRAFT_ANY_NAME,
                                     draft->resource_names);
    return true;
}

void cs_draft_put_storage(struct cs_draft *draft, struct cs_text *out)
{
    int n_disks = 0;
    for (size_t i = 0; i < 2 * draft->n_groups; i++) { /* those in use come first */
        const struct cs_draft_group *group = &draft->groups[i % draft->n_groups];
        bool is_spare = group->purpose == CS_ROLE_AVAILABLE_STORAGE;
        if (is_spare != (i >= draft->n_groups)) {
            continue;
        }
        for (struct cs_draft_resource *r = group->first; r != nullptr; r = r->next) {
            if (is_spare ? !has_spare_disk(draft, r, n_disks)
                         : !r->kept || r->type != CS_DRAFT_DISK) {
                continue;
            }
            if (n_disks++ == 0) {
                begin_storage(draft, out);
            }
            put_disk(draft, out, r);
        }
    }
    cs_text_puts(out, n_disks > 0 ? "]}" : "");
}

static const char *quorum_type(const struct cs_draft *draft)
{
    const struct cs_export_row *row =
        cs_export_section(draft->configuration, CS_EXPORT_QUORUM)->rows;
    if (draft->witness == nullptr) {
        return "NodeMajority";
    }
    if (draft->witness->type != CS_DRAFT_DISK) {
        return draft->witness->type == CS_DRAFT_CLOUD_WITNESS ? "NodeAndCloudMajority"
                                                              : "NodeAndFileShareMajority";
    }
    /* The numbers are known only of the versions that say "Majority". */
    bool alone = cs_same_name(cs_export_text(row, "QuorumType"), "DiskOnly") ||
                 (draft->windows >= CS_DRAFT_2016 && cs_export_is(row, "QuorumType", nullptr, 2));
    return alone ? "DiskOnly" : "NodeAndDiskMajority";
}

void cs_draft_put_quorum(struct cs_draft *draft, struct cs_text *out)
{
    const struct cs_draft_resource *witness = draft->witness;
    cs_json_begin(out, "Quorum", "{");
    cs_json_text(out, "QuorumType", quorum_type(draft));
    cs_draft_put_text(out, "QuorumResource", witness == nullptr ? nullptr : witness->name);
    cs_draft_put_text(out, "State", draft->has_witness_failed ? "Failed" : nullptr);
    if (witness != nullptr && witness->type == CS_DRAFT_SHARE_WITNESS) {
        cs_draft_put_text(out, "SharePath", cs_export_text(&witness->parameters, "SharePath"));
    }
    cs_text_puts(out, "}");
}
