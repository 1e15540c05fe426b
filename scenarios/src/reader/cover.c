#include "scenarios/src/reader/cover.h"

#include <stddef.h>
#include <string.h>

#include "scenarios/src/reader/file.h"
#include "scenarios/src/reader/load.h"
#include "scenarios/src/reader/reader.h"

#define MEMBER(name, what) {#name, what, offsetof(struct cs_cover_file, name)}

const struct cs_cover_member cs_cover_members[] = {
    MEMBER(title, "Title of the report; default: \"Failover report:\" and the scenario's name"),
    MEMBER(customer, "Customer, the recipient of the report"),
    MEMBER(site, "Site of the cluster"),
    MEMBER(author, "Author of the report"),
    MEMBER(date, "Date of the report, as printed"),
    MEMBER(number, "Report number, as printed"),
    MEMBER(introduction, "The author's introduction; an empty line ends a paragraph"),
    MEMBER(scope, "What the author examined; an empty line ends a paragraph"),
    MEMBER(conclusion, "The author's conclusion; an empty line ends a paragraph"),
    MEMBER(sections, "Titles of the only sections to show, separated by commas"),
    MEMBER(without, "Titles of the sections to omit, separated by commas"),
    MEMBER(confidentiality, "Line on every page, such as \"Confidential\""),
    MEMBER(language, "Language of the report, such as \"en\""),
    MEMBER(paper, "Page size: \"a4\" or \"letter\""),
    MEMBER(logo, "PNG, JPEG or SVG file; relative to the folder of this file"),
    MEMBER(wordTemplate, "Word file with the styles, header and footer; relative like the logo"),
    {nullptr, nullptr, 0},
};

enum { MOST_MEMBERS = CS_LEN(cs_cover_members) };

static const char **field_of(struct cs_cover_file *cover, const struct cs_cover_member *member)
{
    return (const char **)((char *)cover + member->place);
}

static const struct cs_cover_file *read_cover(struct cs_reader *reader, const cJSON *root,
                                              const char *path)
{
    struct cs_cover_file *cover = CS_NEW(reader->arena, struct cs_cover_file);
    const char *names[MOST_MEMBERS] = {"$schema"};
    const char *ignored = nullptr;
    size_t count = 1;
    if (!cs_is_object(reader, root, "a cover")) {
        return nullptr;
    }
    for (const struct cs_cover_member *member = cs_cover_members; member->name != nullptr;
         member++) {
        CS_ASSERT(count < MOST_MEMBERS);
        names[count++] = member->name;
    }
    cs_check_members(reader, root, "a cover", names, count);
    cs_read_text_member(reader, root, "$schema", &ignored);
    for (const struct cs_cover_member *member = cs_cover_members; member->name != nullptr;
         member++) {
        cs_read_text_member(reader, root, member->name, field_of(cover, member));
    }
    if (cover->logo != nullptr) {
        cover->logo = cs_file_beside(reader->arena, path, cover->logo);
    }
    if (cover->wordTemplate != nullptr) {
        cover->wordTemplate = cs_file_beside(reader->arena, path, cover->wordTemplate);
    }
    return cover;
}

const struct cs_cover_file *cs_cover_read(struct cs_arena *arena, const char *path,
                                          const char *bytes, size_t length, struct cs_diags *diags)
{
    struct cs_reader reader = {.arena = arena, .json = cs_json_new(arena), .diags = diags};
    const cJSON *root = cs_json_read(reader.json, path, bytes, length, 1, diags);
    const struct cs_cover_file *cover = root == nullptr ? nullptr : read_cover(&reader, root, path);
    cs_json_free(reader.json);
    return cs_diags_any(diags) ? nullptr : cover;
}

const struct cs_cover_file *cs_cover_load(struct cs_arena *arena, const char *path,
                                          struct cs_diags *diags)
{
    const struct cs_cover_file *cover = nullptr;
    struct cs_text bytes = {0};
    const char *fault = cs_file_read_regular(path, CS_JSON_BYTES, &bytes);
    if (fault != nullptr) {
        cs_diags_unread(diags, path, fault);
    } else {
        cover = cs_cover_read(arena, path, bytes.bytes, bytes.length, diags);
    }
    cs_text_free(&bytes);
    return cover;
}
