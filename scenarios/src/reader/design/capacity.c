/* The bit rates of cameras, and the sizes of standbys and links. */
#include "models/design/capacity.h"

#include "scenarios/src/reader/design/design_reader.h"
#include "scenarios/src/reader/numbers.h"
#include "sim/base/amounts.h"
#include "sim/base/spelling.h"

constexpr int64_t RATE_LEAST = 1000;
constexpr int64_t RATE_MOST = INT64_C(10000000000000);
constexpr int64_t CAMERA_MOST = 1000000000;
constexpr int64_t SIZE_LEAST = 1000000;
constexpr int64_t SIZE_MOST = INT64_C(1000000000000000);
constexpr cs_time EDGE_STORAGE_MOST = 365 * CS_DAY;

static int64_t read_amount(struct cs_reader *reader, const cJSON *item,
                           enum cs_capacity_kind wanted)
{
    const bool is_rate = wanted == CS_RATE;
    const char *example = is_rate ? "a data rate such as \"4 Mbit/s\"" : "a size such as \"12 TB\"";
    int64_t value = 0;
    enum cs_capacity_kind kind = cJSON_IsNumber(item) && item->valuedouble > 0
                                     ? CS_BARE_NUMBER
                                     : cs_capacity_read(cs_value_at(reader, item), &value);
    kind = is_rate && kind == CS_BITS ? CS_RATE : kind; /* people say "4 Mbit" for a bit rate */
    const char *found = cs_found_text(reader, item);
    if (kind == CS_BARE_NUMBER) {
        cs_error(reader, item, "%s has no unit. Use %s.", found, example);
    } else if (kind == CS_UNCLEAR_AMOUNT) {
        cs_error(reader, item, "%s can be read in two ways. Use %s.", found, example);
    } else if (kind == CS_NO_AMOUNT) {
        cs_expected_literal(reader, item, cs_arena_printf(reader->arena, "%s, above 0", example));
    } else if (kind != wanted) {
        cs_error(reader, item, "%s is %s. Use %s.", found,
                 kind == CS_RATE ? "a data rate, and no size"
                 : is_rate       ? "a size, and no data rate"
                                 : "in bits, but a size is in bytes",
                 example);
    } else if (value < (is_rate ? RATE_LEAST : SIZE_LEAST) ||
               value > (is_rate ? RATE_MOST : SIZE_MOST)) {
        cs_error(reader, item, "%s is out of range. Use %s.", found,
                 is_rate ? "1 kbit/s to 10,000 Gbit/s" : "1 MB to 1,000 TB");
    } else {
        return value;
    }
    return 0;
}

int64_t cs_read_rate(struct cs_reader *reader, const cJSON *object, const char *member)
{
    const cJSON *item = cs_json_member(object, member);
    return item == nullptr ? 0 : read_amount(reader, item, CS_RATE);
}

/* ---- Recording servers ---- */

/* What "XProtect" gives all recording servers, or one of them has. */
struct video {
    int64_t bit_rate;
    int32_t recorded_ppm;
    cs_time card_time;
    int64_t card_bytes;
    const cJSON *card;
};

static void read_share(struct cs_reader *reader, const cJSON *item, struct video *video)
{
    struct cs_decimal percent;
    const int64_t ppm = cs_percent_read(cs_value_at(reader, item), &percent)
                            ? cs_number_times(&percent, 10000)
                            : 0;
    if (ppm <= 0 || ppm > 1000000) {
        cs_expected(reader, item, "a percentage above 0 and up to 100, such as \"40%%\"");
    } else {
        video->recorded_ppm = (int32_t)ppm;
    }
}

static void read_card(struct cs_reader *reader, const cJSON *item, struct video *video)
{
    int64_t ignored = 0;
    cs_time held = 0;
    if (cJSON_IsBool(item)) {
        cs_expected(reader, item,
                    "the time that a camera's card holds, such as \"24h\", or \"0s\"");
    } else if (cs_capacity_read(cs_value_at(reader, item), &ignored) > CS_BARE_NUMBER) {
        video->card = item;
        video->card_bytes = read_amount(reader, item, CS_BYTES);
    } else if (cs_read_duration(reader, item, 0, EDGE_STORAGE_MOST, &held)) {
        video->card_time = held;
        video->card_bytes = 0;
    }
}

static struct video read_video(struct cs_reader *reader, const cJSON *object, struct video video)
{
    const cJSON *share = cs_json_member(object, "RecordedShare");
    const cJSON *card = cs_json_member(object, "EdgeStorage");
    if (cs_json_member(object, "BitRate") != nullptr) {
        const int64_t rate = cs_read_rate(reader, object, "BitRate");
        if (rate > CAMERA_MOST) {
            const cJSON *item = cs_json_member(object, "BitRate");
            cs_error(reader, item, "%s is more than one camera sends. Use at most 1 Gbit/s.",
                     cs_found_text(reader, item));
        }
        video.bit_rate = rate > 0 ? rate : RATE_LEAST; /* an error is reported once */
    }
    if (share != nullptr) {
        read_share(reader, share, &video);
    }
    if (card != nullptr) {
        read_card(reader, card, &video);
    }
    return video;
}

/* A card is taken to record all the time (X237). False after an error. */
static bool set_video(struct cs_reader *reader, struct video video, struct cs_component *it)
{
    it->recorder.bit_rate = video.bit_rate;
    it->recorder.recorded_ppm = video.recorded_ppm;
    it->recorder.edge_storage = video.card_time;
    if (video.card_bytes > 0 && video.bit_rate == 0) {
        cs_error(reader, video.card,
                 "A card's size says nothing without the bit rate of the cameras of %s. Add "
                 "\"BitRate\", or give the time that a card holds.",
                 it->name);
        return false;
    }
    if (video.card_bytes > 0) {
        const cs_time seconds = 8 * video.card_bytes / video.bit_rate;
        it->recorder.edge_storage = seconds < EDGE_STORAGE_MOST / CS_SECOND ? seconds * CS_SECOND
                                                                            : EDGE_STORAGE_MOST;
    }
    it->recorder.card_time = it->recorder.edge_storage;
    return true;
}

/* ---- The design ---- */

static void read_size(struct cs_reader *reader, const cJSON *object, struct cs_standby_size *size)
{
    const cJSON *storage = cs_json_member(object, "VideoStorage");
    size->storage = storage == nullptr ? 0 : read_amount(reader, storage, CS_BYTES);
    size->intake = cs_read_rate(reader, object, "MaxIntake");
    size->merge_rate = cs_read_rate(reader, object, "MergeRate");
}

/* A size that counts for some recording servers only would pass for one that counts for all. */
static void require_bit_rates(struct cs_design_reader *d)
{
    struct cs_design *design = d->design;
    bool has_bandwidth = false, has_warned = false;
    for (int i = 0; i < design->infrastructure.n_domains; i++) {
        has_bandwidth = has_bandwidth || design->infrastructure.domains[i].bandwidth > 0;
    }
    for (int i = 0; i < design->n_components; i++) {
        struct cs_component *it = &design->components[i];
        bool has_size = has_bandwidth && it->recorder.n_standbys > 0;
        for (int k = 0; k < it->recorder.n_standbys; k++) {
            const struct cs_standby_size *size = &design->components[it->recorder.standbys[k]].size;
            has_size = has_size || (size->storage | size->intake | size->merge_rate) != 0;
        }
        const char *lacking = !design->xprotect.counts_cameras &&
                                      (has_size || it->recorder.bit_rate > 0)
                                  ? "Cameras"
                              : has_size && it->recorder.bit_rate == 0 ? "BitRate"
                                                                       : nullptr;
        if (design->xprotect.has_bit_rates) {
            it->recorder.lacks_bit_rate = lacking != nullptr && it->recorder.cameras > 0;
        } else if (lacking != nullptr && !has_warned) {
            cs_warn(d->reader, d->component_items[i],
                    "The video of %s has no known size, so its standbys are assumed to be large "
                    "enough. Give each recording server its \"%s\".",
                    it->name, lacking);
            has_warned = true;
        }
    }
}

void cs_design_read_reserve(struct cs_design_reader *d, const cJSON *root)
{
    enum { USUAL = 200000 }; /* millionths; assumed */
    constexpr int32_t MOST = 1000000;
    const cJSON *item = cs_json_member(root, "Reserve");
    struct cs_decimal percent;
    const int64_t ppm = item == nullptr ? USUAL
                        : cs_percent_read(cs_value_at(d->reader, item), &percent)
                            ? cs_number_times(&percent, 10000)
                            : -1;
    if (ppm < 0 || ppm > MOST) {
        cs_expected(d->reader, item, "a percentage from 0 to 100, such as \"20%%\"");
    } else {
        d->design->reserve_ppm = (int32_t)ppm;
    }
}

void cs_design_read_capacity(struct cs_design_reader *d, const cJSON *xprotect)
{
    struct cs_design *design = d->design;
    const struct video usual = read_video(d->reader, xprotect,
                                          (struct video){.recorded_ppm = 1000000});
    bool is_good = true;
    for (int i = 0; is_good && i < design->n_components; i++) {
        struct cs_component *it = &design->components[i];
        if (it->timings != nullptr && it->type == CS_C_RECORDING_SERVER) {
            is_good = set_video(d->reader, read_video(d->reader, d->component_items[i], usual), it);
            design->xprotect.has_bit_rates |= cs_intake_of(&it->recorder) > 0;
        } else if (it->timings != nullptr && it->type == CS_C_FAILOVER_RECORDING_SERVER) {
            read_size(d->reader, d->component_items[i], &it->size);
        }
    }
    require_bit_rates(d);
}
