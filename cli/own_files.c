#include "cli/own_files.h"

#include <string.h>

#include "cli/test/plan.h"
#include "reports/formats/word/word.h"

static const struct signature {
    const char *head; /* a pattern for the beginning of the file */
    const char *mark; /* a text anywhere in it; NULL: the head suffices */
} signatures[] = {
    {"*", "\nCreated with: clustersim "},
    {"%PDF-*", "/Creator (clustersim)"},
    {"%PDF-*", "cairographics.org))\n        "}, /* a picture, whose date is blanked out */
    {"<!DOCTYPE html>\n<html lang=*", ". clustersim "},
    {"<!doctype html>*<title>clustersim: *", nullptr},
    {"*<svg *", ". clustersim "},
    {"?PNG*IHDR*bKGD*IDAT*", nullptr}, /* as gnuplot writes it */
    {"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites*>\n"
     "  <testsuite name=\"*\" tests=\"*\" failures=\"*\" errors=\"*\" skipped=*",
     nullptr},
    {"TAP version 13\n*", "\n# clustersim "},
    {"Simulated by clustersim: *", nullptr},
    {"Made by clustersim from a trace: *", nullptr},
    {"{\"seq\":1,\"t_us\":*", nullptr},
    {"{\"format\":\"clustersim-*", nullptr},
    {"{\"scenario\":\"*\",\"file\":*", nullptr},
    {"{\"file\":\"*\",\"replay\":\"*", nullptr},
    {"{\"file\":\"*\",\"errors\":*,\"warnings\":*,\"advice\":*", nullptr},
    {"{\"labels\":[*],\"verdicts\":[*", nullptr},
    {"{\"paths\":[*],\"steps\":[*", nullptr},
    {"\"seq\",\"seconds\",\"time\",\"kind\",*", nullptr},
    {"\"design\",\"value\",\"second_value\",*", nullptr},
    {"\"design\",\"severity\",\"check\",*", nullptr},
    {"\"kind\",\"name\",\"from_seconds\",*", nullptr},
    {"\"service\",\"target\",\"after\",*", nullptr},
    {"\"seconds\",\"time\",\"MachineName\",*", nullptr},
    {"\"number\",\"list\",\"title\",*", nullptr},
    {"\"date\",\"time\",\"zone\",\"node\",*", nullptr},
};

static bool contains(const char *bytes, size_t length, const char *text)
{
    const size_t size = strlen(text);
    size_t at = 0;
    while (at + size <= length && (bytes[at] != text[0] || memcmp(bytes + at, text, size) != 0)) {
        at++;
    }
    return at + size <= length;
}

bool cs_is_own_result(const char *bytes, size_t length)
{
    constexpr size_t HEAD = 2048;
    char head[HEAD + 1] = {};
    for (size_t i = 0; i < length && i < HEAD; i++) {
        head[i] = bytes[i] == '\0' ? ' ' : bytes[i];
    }
    bool is_own = cs_glob("PK*", head) && !cs_word_is_edited(bytes, length);
    for (size_t i = 0; !is_own && i < CS_LEN(signatures); i++) {
        const struct signature *it = &signatures[i];
        is_own = cs_glob(it->head, head) &&
                 (it->mark == nullptr || contains(bytes, length, it->mark));
    }
    return is_own;
}
