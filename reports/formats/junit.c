#include "reports/formats/junit.h"

#include "language/markup.h"

static void put_attribute(const struct cs_junit *junit, struct cs_text *out, const char *name,
                          const char *value)
{
    if (value != nullptr) {
        cs_text_printf(out, " %s=\"", name);
        (junit->is_printed ? cs_markup_printed : cs_markup)(out, value);
        cs_text_puts(out, "\"");
    }
}

static void put_counts(struct cs_text *out, const size_t counts[CS_JUNIT_OUTCOMES])
{
    size_t tests = 0;
    for (int i = 0; i < CS_JUNIT_OUTCOMES; i++) {
        tests += counts[i];
    }
    cs_text_printf(out, " tests=\"%zu\" failures=\"%zu\" errors=\"%zu\"", tests,
                   counts[CS_JUNIT_FAILURE], counts[CS_JUNIT_ERROR]);
}

/* Adds `from` to `out`, and empties it. */
static void move_text(struct cs_text *out, struct cs_text *from)
{
    cs_text_puts(out, from->bytes == nullptr ? "" : from->bytes);
    cs_text_free(from);
}

void cs_junit_add_properties(struct cs_junit *junit, const char *const (*pairs)[2], size_t count)
{
    struct cs_text *out = &junit->cases;
    cs_text_puts(out, "    <properties>\n");
    for (size_t i = 0; i < count; i++) {
        if (pairs[i][1] != nullptr) {
            cs_text_puts(out, "      <property");
            put_attribute(junit, out, "name", pairs[i][0]);
            put_attribute(junit, out, "value", pairs[i][1]);
            cs_text_puts(out, "/>\n");
        }
    }
    cs_text_puts(out, "    </properties>\n");
}

static void put_outcome(struct cs_junit *junit, const struct cs_junit_case *test)
{
    static const char *const elements[CS_JUNIT_OUTCOMES] = {nullptr, "failure", "error", "skipped"};
    struct cs_text *out = &junit->cases;
    cs_text_printf(out, "<%s", elements[test->outcome]);
    put_attribute(junit, out, "type", test->type);
    put_attribute(junit, out, "message", test->message);
    if (test->text == nullptr) {
        cs_text_puts(out, "/>");
    } else {
        cs_text_printf(out, ">%s</%s>", test->text, elements[test->outcome]);
    }
}

void cs_junit_add_case(struct cs_junit *junit, const struct cs_junit_case *test)
{
    struct cs_text *out = &junit->cases;
    bool on_one_line = junit->is_compact && test->outcome == CS_JUNIT_SKIPPED;
    junit->in_suite[test->outcome]++;
    cs_text_puts(out, "    <testcase");
    put_attribute(junit, out, "classname", test->classname);
    put_attribute(junit, out, "name", test->name);
    put_attribute(junit, out, "time", test->time);
    if (test->outcome == CS_JUNIT_PASSED && test->output == nullptr) {
        cs_text_puts(out, "/>\n");
        return;
    }
    cs_text_puts(out, ">");
    if (test->outcome != CS_JUNIT_PASSED) {
        cs_text_puts(out, on_one_line ? "" : "\n      ");
        put_outcome(junit, test);
    }
    if (test->output != nullptr) {
        cs_text_printf(out, "\n      <system-out>%s</system-out>", test->output);
    }
    cs_text_printf(out, "%s</testcase>\n", on_one_line ? "" : "\n    ");
}

void cs_junit_end_suite(struct cs_junit *junit, const char *name, const char *time)
{
    struct cs_text *out = &junit->suites;
    cs_text_puts(out, "  <testsuite");
    put_attribute(junit, out, "name", name);
    put_counts(out, junit->in_suite);
    cs_text_printf(out, " skipped=\"%zu\"", junit->in_suite[CS_JUNIT_SKIPPED]);
    put_attribute(junit, out, "time", time);
    cs_text_puts(out, ">\n");
    move_text(out, &junit->cases);
    cs_text_puts(out, "  </testsuite>\n");
    for (int i = 0; i < CS_JUNIT_OUTCOMES; i++) {
        junit->in_all[i] += junit->in_suite[i];
        junit->in_suite[i] = 0;
    }
}

void cs_junit_end(struct cs_junit *junit, const char *name, struct cs_text *out)
{
    cs_text_puts(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites");
    put_attribute(junit, out, "name", name);
    if (!junit->is_compact) {
        put_counts(out, junit->in_all);
    }
    cs_text_puts(out, ">\n");
    move_text(out, &junit->suites);
    cs_text_puts(out, "</testsuites>\n");
}
