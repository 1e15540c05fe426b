/* import/text/formats.c: signatures of the files that people bring instead of logs. */
#include "import/text/formats.h"

#include <string.h>

#include "sim/base/caseless.h"
#include "sim/base/encoding.h"

#define EVENTS(what) what ", which clustersim doesn't read. " CS_REMEDY_COLLECT
#define ARCHIVE(what, command)                                                                     \
    "This is " what ". Unpack it, for example with \"" command "\", and import the folder."
#define OWN(what, instead) "This is " what " of clustersim, not a file of a real cluster. " instead

static const char etl[] =
    "This is an event trace (ETL), which only Windows can decode. " CS_REMEDY_CLUSTER_LOG;
static const char binary[] = "This is a binary file, not a log. " CS_REMEDY_COLLECT;
static const char html[] =
    "This is a web page (HTML). If it shows a log, save that as plain text and import it. "
    "Otherwise: " CS_REMEDY_COLLECT;
static const char xml[] = EVENTS("This is an XML file");
static const char event_text[] = "This looks like Windows events, but no event with its id and "
                                 "text was found. " CS_REMEDY_EVENTS;
static const char event_log[] = "This is a Windows event log (EVTX or EVT). Convert it to XML, and "
                                "import that: on Windows with "
                                "\"wevtutil qe FILE /lf:true /f:RenderedXml > events.xml\", or on "
                                "Linux with \"evtxexport -f xml "
                                "FILE > events.xml\" (Debian: libevtx-utils).";
static const char zip[] = "This is a ZIP archive. It is read if you name its file; inside another "
                          "archive, its name must end in .zip.";
static const char validation[] = EVENTS("This is a cluster validation report");
static const char console[] = EVENTS("This is PowerShell's console output");
static const char powershell_csv[] = EVENTS("These are PowerShell objects as CSV");
static const char xprotect[] = EVENTS("This looks like a log of XProtect or another application");
static const char report[] = OWN("a report", "Import the cluster's own files instead.");
static const char own_log[] = "This log was simulated or made by clustersim, so it is no "
                              "evidence of a real incident. " CS_REMEDY_CLUSTER_LOG;
static const char collector[] = "This is the collector script. Run it in PowerShell on a cluster "
                                "node, and import the folder that it writes.";
static const char viewer[] =
    "This looks like SQL Server's log as copied from a viewer, with dates in a local format. "
    "Import the file ERRORLOG from the instance's Log folder instead.";

/* ---- Binary files ---- */

#define MAGIC(at, bytes, format) {at, bytes, sizeof(bytes) - 1, format}

static const struct {
    size_t at;
    const char *bytes;
    size_t length;
    const char *format;
} magics[] = {
    MAGIC(0, "ElfFile\0", event_log),
    MAGIC(0, "0\0\0\0LfLe", event_log),
    MAGIC(0, "PK\3\4", zip),
    MAGIC(0, "PK\5\6", zip),
    MAGIC(0, "MSCF\0", ARCHIVE("a CAB archive", "expand FILE -F:* FOLDER")),
    MAGIC(0, "7z\xBC\xAF", ARCHIVE("a 7z archive", "7z x FILE -oFOLDER")),
    MAGIC(0, "Rar!\x1A", ARCHIVE("a RAR archive", "7z x FILE -oFOLDER")),
    MAGIC(0, "\x1F\x8B", ARCHIVE("a gzip file", "7z x FILE -oFOLDER")),
    MAGIC(0, "\xFD\x37zXZ", ARCHIVE("an xz file", "7z x FILE -oFOLDER")),
    MAGIC(257, "ustar\0", ARCHIVE("a tar archive", "tar -xf FILE -C FOLDER")),
    MAGIC(257, "ustar  \0", ARCHIVE("a tar archive", "tar -xf FILE -C FOLDER")),
    MAGIC(0, "%PDF-", EVENTS("This is a PDF document")),
    MAGIC(0, "{\\rtf",
          "This is a rich text document (RTF). Save it as plain text, and import that."),
    MAGIC(0, "\x89PNG", EVENTS("This is a picture")),
    MAGIC(0, "\xFF\xD8\xFF", EVENTS("This is a picture")),
    MAGIC(0, "regf", EVENTS("This is a registry hive, such as the cluster database")),
    MAGIC(0, "MDMP\x93", EVENTS("This is a memory dump")),
    MAGIC(0, "PAGEDU", EVENTS("This is a memory dump")),
    /* The first event of a trace is a system header of version 2, of 32 or 64 bits. */
    MAGIC(0x48, "\2\0\1\xC0", etl),
    MAGIC(0x48, "\2\0\2\xC0", etl),
};

static bool has_ending(const char *name, const char *ending)
{
    size_t length = strlen(name);
    return length >= strlen(ending) && cs_caseless_begins(name + length - strlen(ending), ending);
}

/* Text has hardly any control characters; a tenth of random bytes are such. */
static bool is_binary(const unsigned char *head, size_t length)
{
    enum { ONE_IN = 24 };
    const struct cs_encoding *encoding = cs_encoding_chosen();
    if (cs_encoding_mark((const char *)head, length, &encoding) > 0 || encoding->unit == 2) {
        return false;
    }
    size_t controls = 0;
    for (size_t i = 0; i < length; i++) {
        controls += head[i] < ' ' && strchr("\t\n\f\r\x1A\x1B", head[i]) == nullptr ? 1 : 0;
    }
    return controls > 2 && controls * ONE_IN > length;
}

const char *cs_binary_format(const char *name, const unsigned char *head, size_t length)
{
    if (length >= 2 && memcmp(head, "PK", 2) == 0 &&
        (has_ending(name, ".xlsx") || has_ending(name, ".docx"))) {
        return "This is an Office document. If it shows a log, save that as plain text and import "
               "it. Otherwise: " CS_REMEDY_COLLECT;
    }
    for (size_t i = 0; i < CS_LEN(magics); i++) {
        if (length >= magics[i].at + magics[i].length &&
            memcmp(head + magics[i].at, magics[i].bytes, magics[i].length) == 0) {
            return magics[i].format;
        }
    }
    if (has_ending(name, ".etl") && memchr(head, 0, length) != nullptr) {
        return etl;
    }
    return is_binary(head, length) ? binary : nullptr;
}

/* ---- Texts ---- */

static bool has(const char *line, const char *words)
{
    return strstr(line, words) != nullptr;
}

static bool begins(const char *line, const char *start)
{
    return strncmp(line, start, strlen(start)) == 0;
}

/* Whether the line begins like `shape`, in which 9 stands for one or more digits. */
static bool has_shape(const char *line, const char *shape)
{
    for (; *shape != '\0'; shape++) {
        size_t n = *shape == '9' ? strspn(line, "0123456789") : (size_t)(*line == *shape);
        if (n == 0) {
            return false;
        }
        line += n;
    }
    return true;
}

static size_t count_of(const char *line, char c)
{
    size_t count = 0;
    for (; *line != '\0'; line++) {
        count += *line == c ? 1 : 0;
    }
    return count;
}

static bool is_csv(const char *line)
{
    return count_of(line, ',') >= 3 || count_of(line, ';') >= 3;
}

bool cs_is_own_log(const char *line)
{
    return (line[0] == 'S' && begins(line, "Simulated by clustersim")) ||
           (line[0] == 'M' && begins(line, "Made by clustersim from a trace"));
}

static const char *markup_format(const char *line)
{
    if (begins(line, "<Event")) {
        return xml;
    }
    if (cs_caseless_begins(line, "<!DOCTYPE html") || cs_caseless_begins(line, "<html")) {
        return html;
    }
    if (begins(line, "<svg")) {
        return EVENTS("This is a picture");
    }
    return begins(line, "<?xml") || begins(line, "<Objs ") || begins(line, "<Report") ? xml
                                                                                      : nullptr;
}

const char *cs_certain_format(const char *line, bool is_first)
{
    line += strspn(line, " \t");
    if (cs_is_own_log(line)) {
        return own_log;
    }
    if (begins(line, "Created with: clustersim")) {
        return report;
    }
    if (has(line, "'clustersim-collector'")) {
        return collector;
    }
    if (!is_first) {
        return nullptr;
    }
    if (begins(line, "{\"seq\":")) {
        return OWN("a trace", "Run \"clustersim judge FILE\" or \"clustersim report FILE\".");
    }
    if (begins(line, "{\"scenario\":") || begins(line, "\"seq\",\"seconds\"") ||
        begins(line, "\"seconds\",\"time\"") || has(line, "\"node_basis\"")) {
        return report;
    }
    if (begins(line, "#TYPE ") || begins(line, "\"#TYPE ")) {
        return has(line, "Event") ? nullptr : powershell_csv;
    }
    return markup_format(line);
}

static bool is_event(const char *line)
{
    static const char *const words[] = {"Microsoft-Windows-FailoverClusterin",
                                        "Service Control Manager",
                                        "Event ID",
                                        "Log Name:",
                                        " in clustered role '",
                                        "Clustered role '",
                                        "Cluster node '",
                                        "Cluster resource '",
                                        "Source: ClusSvc"};
    for (size_t i = 0; i < CS_LEN(words); i++) {
        if (has(line, words[i])) {
            return true;
        }
    }
    return false;
}

static bool is_console(const char *line)
{
    size_t name = strcspn(line, " ");
    size_t blanks = strspn(line + name, " ");
    bool is_property = name > 0 && blanks > 1 && line[name + blanks] == ':';
    return (begins(line, "PS ") && has(line, ">")) || has(line, "PowerShell transcript start") ||
           is_property || (begins(line, "Name  ") && has(line, "  State"));
}

const char *cs_likely_format(const char *line)
{
    line += strspn(line, " \t");
    if (line[0] == '|' || line[0] == '#') {
        return nullptr; /* tables and comments only speak of things */
    }
    bool has_local_date = has_shape(line, "9/9/9 9:9:9") || has_shape(line, "9.9.9 9:9:9");
    if (begins(line, "MIME-Version:") || has(line, "multipart/related")) {
        return EVENTS("This is a web archive (MHT), such as a cluster validation report");
    }
    if (has_shape(line, "9/9/9,9:9:9") || has_shape(line, "9.9.9,9:9:9")) {
        return event_text;
    }
    if (begins(line, "\"Name\",") || begins(line, "\"Name\";") ||
        (is_csv(line) && (has(line, "OwnerNode") || has(line, "OwnerGroup")))) {
        return powershell_csv;
    }
    if (has_local_date && (has(line, "spid") || has(line, "Always On") || has(line, "availabil"))) {
        return viewer;
    }
    if (is_event(line)) {
        return event_text;
    }
    if (has(line, "VideoOS.") || has_shape(line, "9-9-9 9:9:9.9+9:9 [") ||
        has_shape(line, "9-9-9 9:9:9.9-9:9 [")) {
        return xprotect;
    }
    return is_console(line) ? console : nullptr;
}

const char *cs_closer_format(const char *format, const char *name, const char *line)
{
    if (format != html && format != xml) {
        return format;
    }
    if (has(line, "Validation Report") || has(name, "Validation") ||
        has(line, "Failover Cluster Validation")) {
        return validation;
    }
    if (has(line, "schemas.microsoft.com/powershell")) {
        return EVENTS("These are PowerShell objects as XML");
    }
    return has(line, "clustersim") || has(line, "<testsuites") ? report : format;
}

bool cs_is_any_xml(const char *format)
{
    return format == xml;
}
