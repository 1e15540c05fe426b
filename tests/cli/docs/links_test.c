/* tests/cli/docs/links_test.c: relative links in the manual lead to files and headings. */
#include <criterion/criterion.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "tests/cli/docs/manual.h"

struct search {
    const char *anchor;
    bool is_found;
};

/* GitHub's anchor of a heading: lower case, hyphens for blanks, no punctuation. */
static void match_heading(const struct manual_line *line, void *context)
{
    struct search *search = context;
    if (line->fence != NULL || line->text[0] != '#') {
        return;
    }
    char anchor[256];
    size_t length = 0;
    for (const char *c = line->text + strspn(line->text, "# ");
         *c != '\0' && length < sizeof anchor - 1; c++) {
        if (isalnum((unsigned char)*c) || strchr(" -_", *c) != NULL) {
            anchor[length++] = (char)(*c == ' ' ? '-' : tolower((unsigned char)*c));
        }
    }
    anchor[length] = '\0';
    search->is_found |= strcmp(anchor, search->anchor) == 0;
}

static void check_link(const struct manual_line *line, char *target)
{
    char *anchor = strchr(target, '#');
    if (anchor != NULL) {
        *anchor++ = '\0';
    }
    const char *name = strrchr(line->page, '/') + 1;
    char path[4096];
    (void)snprintf(path, sizeof path, "%.*s%s", (int)(name - line->page), line->page,
                   target[0] == '\0' ? name : target);
    if (access(path, R_OK) != 0) {
        cr_expect_fail("%s:%d: there is no %s", line->page, line->number, target);
    } else if (anchor != NULL) {
        struct search search = {.anchor = anchor};
        manual_read_page(path, match_heading, &search);
        cr_expect(search.is_found, "%s:%d: there is no heading %s#%s", line->page, line->number,
                  target, anchor);
    }
}

static void check_links(const struct manual_line *line, void *context)
{
    int *count = context;
    for (const char *at = line->text; line->fence == NULL && (at = strstr(at, "](")) != NULL;) {
        at += 2;
        char target[512];
        (void)snprintf(target, sizeof target, "%.*s", (int)strcspn(at, ")"), at);
        if (strstr(target, "://") == NULL) {
            check_link(line, target);
            ++*count;
        }
    }
}

Test(links, lead_to_files_and_headings)
{
    int count = 0;
    manual_read(check_links, &count);
    cr_expect_gt(count, 400, "only %d links were found", count);
}
