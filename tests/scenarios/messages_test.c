/* Every message that a mistaken file can bring, word for word. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/scenarios/support.h"

/* A mistake made in a good text by replacing one piece, or two, by another. Without `from`, `to` is
 * the whole text. */
struct mistake {
    const char *name;
    const char *from, *to;
    const char *from_too, *to_too;
    const char *message;
};

static const struct mistake in_designs[] = {
    {"two networks of one name", "\"Name\": \"Beat\"", "\"Name\": \"net\"", nullptr, nullptr,
     "d.json:5:11: $.Networks[1].Name: Another network is already called \"Net\". Choose "
     "a different name.\n"},
    {"an unknown member of a disk", "{\"Name\": \"D1\"}", "{\"Name\": \"D1\", \"Path\": \"B\"}",
     nullptr, nullptr,
     "d.json:6:51: $.Storage.Disks[0].Path: \"Path\" is not a member of a disk. Members: "
     "Name, Volume, Size, Purpose, SeenBy.\n"},
    {"a part that is not simulated, without a name", "\"Title\": \"T\"",
     "\"NotSimulated\": [{\"Type\": \"VM\"}]", nullptr, nullptr,
     "d.json:1:19: $.NotSimulated[0]: \"Name\" is missing. Add its name on the cluster.\n"},
    {"a budget that is no amount", "\"Title\": \"T\"", "\"Assessment\": {\"Budget\": \"low\"}",
     nullptr, nullptr,
     "d.json:1:27: $.Assessment.Budget: Found \"low\", expected an amount in any currency, such "
     "as \"EUR 1,200\".\n"},
    {"an empty file", nullptr, "", nullptr, nullptr, "d.json:1:1: The document is empty.\n"},
    {"only blanks", nullptr,
     " \n"
     "\t ",
     nullptr, nullptr, "d.json:2:3: The document is empty.\n"},
    {"text after the end", nullptr, "{} x", nullptr, nullptr,
     "d.json:1:4: Found \"x\", expected nothing after the end of the document.\n"},
    {"a second document", nullptr, "{}{}", nullptr, nullptr,
     "d.json:1:3: Found \"{\", expected nothing after the end of the document.\n"},
    {"a byte order mark inside", "\"Title\": \"T\"", "\"Title\": \xEF\xBB\xBF\"T\"", nullptr,
     nullptr, "d.json:1:11: $.Title: Found a byte order mark (U+FEFF). Remove it.\n"},
    {"a no-break space between members", "\"Title\": \"T\"", "\"Title\": \xC2\xA0\"T\"", nullptr,
     nullptr, "d.json:1:11: $.Title: Found a no-break space (U+00A0). Use a normal space.\n"},
    {"curly quotes", "\"Title\": \"T\"", "\"Title\": \xE2\x80\x9CT\xE2\x80\x9D", nullptr, nullptr,
     "d.json:1:11: $.Title: Found a curly quote (U+201C). Use \" instead.\n"},
    {"a dash in a name", "\"Disk\": \"D1\"",
     "\"Disk\": \"D\xE2\x80\x93"
     "1\"",
     nullptr, nullptr,
     "d.json:7:57: $.Quorum.Disk: There is no disk \"D\xE2\x80\x93"
     "1\". It contains an en dash (U+2013). "
     "Did you mean \"D1\"? Defined: D1, D2.\n"},
    {"a Cyrillic letter in a name", "\"Disk\": \"D2\"", "\"Disk\": \"D2\"", "\"Network\": \"Net\"",
     "\"Network\": \"N\xD0\xB5t\"",
     "d.json:9:58: $.Groups[0].Resources[0].Network: There is no network \"N\xD0\xB5t\". It "
     "contains a "
     "Cyrillic letter (U+0435). Did you mean \"Net\"? Defined: Net, Beat.\n"},
    {"a no-break space in a defined name", "\"D1\"}",
     "\"D\xC2\xA0"
     "1\"}",
     "\"Disk\": \"D1\"", "\"Disk\": \"D 1\"",
     "d.json:7:57: $.Quorum.Disk: There is no disk \"D 1\". The defined name contains a no-break "
     "space (U+00A0). Defined: D\xC2\xA0"
     "1, D2.\n"},
    {"a Markdown fence", nullptr, "```json\n{}\n```\n", nullptr, nullptr,
     "d.json:1:1: Found a Markdown code fence (```). Remove it, and the one at the end.\n"},
    {"a plain text", nullptr, "# Notes\n\nThe cluster has two nodes.\n", nullptr, nullptr,
     "d.json:1:1: This is plain text, not a design. To create a file, use `clustersim init`.\n"},
    {"a suite", nullptr, "{\"scenarios\": [\"a.json\"]}", nullptr, nullptr,
     "d.json:1:1: This is a test suite, not a design. Use `clustersim test` to run it.\n"},
    {"a cover", nullptr, "{\"customer\": \"X\"}", nullptr, nullptr,
     "d.json:1:1: This is a cover for reports, not a design. Use it with --cover.\n"},
    {"a part", nullptr, "clustersim-part 2\nscenario a.json\n", nullptr, nullptr,
     "d.json:1:1: This is a part for merge, not a design. Use `clustersim merge` to combine it "
     "with "
     "the other parts.\n"},
    {"a duration of months", "\"2019\"", "\"2019\", \"ServiceRestartDelay\": \"3 months\"", nullptr,
     nullptr,
     "d.json:2:74: $.Cluster.ServiceRestartDelay: Found \"3 months\", expected a duration such as "
     "\"90s\", \"1h30m\" or \"250ms\". Months differ in length. Use days.\n"},
    {"a comment", "\"Title\": \"T\",",
     "// hi\n"
     "\"Title\": \"T\",",
     nullptr, nullptr,
     "d.json:1:2: JSON does not allow comments. Use a \"Description\" member instead.\n"},
    {"a block comment", "\"Title\": \"T\",", "/* hi */\"Title\": \"T\",", nullptr, nullptr,
     "d.json:1:2: JSON does not allow comments. Use a \"Description\" member instead.\n"},
    {"a comma before the brace", "{\"Name\": \"N1\"}", "{\"Name\": \"N1\",}", nullptr, nullptr,
     "d.json:3:25: $.Nodes[0]: Found \"}\", expected a member after the comma.\n"},
    {"a comma before the bracket", "{\"Name\": \"N2\"}]", "{\"Name\": \"N2\"},]", nullptr, nullptr,
     "d.json:3:42: $.Nodes[2]: Found \"]\", expected a value after the comma.\n"},
    {"a missing comma", "{\"Name\": \"N1\"}, ", "{\"Name\": \"N1\"} ", nullptr, nullptr,
     "d.json:3:26: $.Nodes[0]: Found \"{\", expected a comma or a closing bracket (]).\n"},
    {"a missing colon", "\"Title\": \"T\"", "\"Title\" \"T\"", nullptr, nullptr,
     "d.json:1:10: $.Title: Found \"\\\"\", expected a colon after the member name.\n"},
    {"a name without quotes", "\"Title\": \"T\"", "Title: \"T\"", nullptr, nullptr,
     "d.json:1:2: Found \"T\", expected a member name in double quotes.\n"},
    {"single quotes", "\"Title\": \"T\"", "\"Title\": 'T'", nullptr, nullptr,
     "d.json:1:11: $.Title: JSON requires double quotes (\") around text.\n"},
    {"a text that does not end", nullptr, "{\"Title\": \"T", nullptr, nullptr,
     "d.json:1:13: $.Title: Found the end of the file, expected a closing quote (\").\n"},
    {"a line break in a text", "\"T\"",
     "\"T\n"
     "U\"",
     nullptr, nullptr,
     "d.json:1:13: $.Title: The text does not end on its line. Add a closing quote (\"), "
     "or write the line break as \\n.\n"},
    {"a tab in a text", "\"T\"", "\"T\tU\"", nullptr, nullptr,
     "d.json:1:13: $.Title: Found \"\\u0009\", expected control characters as escapes, "
     "such as \\t.\n"},
    {"an escape sequence of a terminal", "\"T\"", "\"T\033[2JU\"", nullptr, nullptr,
     "d.json:1:13: $.Title: Found \"\\u001b\", expected control characters as escapes, "
     "such as \\t.\n"},
    {"an unknown escape", "\"T\"", "\"\\q\"", nullptr, nullptr,
     "d.json:1:12: $.Title: Unknown escape sequence. For a backslash, write \\\\. Valid: "
     "\\\" \\\\ \\/ \\b \\f \\n \\r \\t \\uXXXX.\n"},
    {"a NUL", "\"T\"", "\"a\\u0000b\"", nullptr, nullptr,
     "d.json:1:13: $.Title: Text cannot contain \\u0000. Remove it.\n"},
    {"half a surrogate pair", "\"T\"", "\"\\ud800\"", nullptr, nullptr,
     "d.json:1:12: $.Title: Invalid \\u escape. Use four hexadecimal digits, and surrogates "
     "in pairs.\n"},
    {"a broken escape", "\"T\"", "\"\\u12g4\"", nullptr, nullptr,
     "d.json:1:12: $.Title: Invalid \\u escape. Use four hexadecimal digits, and surrogates "
     "in pairs.\n"},
    {"bytes that are no UTF-8", "\"T\"", "\"\201\"", nullptr, nullptr,
     "d.json:1:12: $.Title: The file is not in UTF-8. Save it as UTF-8, or name its "
     "encoding with --encoding, such as Windows-1252 (Western), Windows-1250 (Central European), "
     "Windows-1251 (Cyrillic) or CP932 (Japanese).\n"},
    {"an overlong form", "\"T\"", "\"\300\201\"", nullptr, nullptr,
     "d.json:1:12: $.Title: The file is not in UTF-8. Save it as UTF-8, or name its "
     "encoding with --encoding, such as Windows-1252 (Western), Windows-1250 (Central European), "
     "Windows-1251 (Cyrillic) or CP932 (Japanese).\n"},
    {"a leading zero", "\"Role\": 3", "\"Role\": 03", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: Numbers cannot have leading zeros. Remove them.\n"},
    {"a plus sign", "\"Role\": 3", "\"Role\": +3", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: Found \"+\", expected a JSON value.\n"},
    {"a lone minus", "\"Role\": 3", "\"Role\": -", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: Found \"-\", expected a number with a digit after "
     "the minus sign.\n"},
    {"a point without digits", "\"Role\": 3", "\"Role\": 3.", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: The number ends with a decimal point. Add a digit "
     "after it.\n"},
    {"an exponent without digits", "\"Role\": 3", "\"Role\": 3e", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: The exponent has no digits. Add them after the "
     "\"e\".\n"},
    {"a number out of range", "\"Role\": 3", "\"Role\": 1e400", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: The number is too large for 64-bit floating point.\n"},
    {"an integer beyond 2^53", "\"Role\": 3", "\"Role\": 9007199254740993", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: The integer is too large: the maximum is 9007199254740992"
     " (2^53). Write larger values as text in quotes.\n"},
    {"a number of many digits", "\"Role\": 3",
     "\"Role\": 0.111111111111111111111111111111111111111111111111111111111111", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: The number has more than 60 characters. Shorten "
     "it.\n"},
    {"not a number", "\"Role\": 3", "\"Role\": NaN", nullptr, nullptr,
     "d.json:4:38: $.Networks[0].Role: Found NaN, expected a JSON value: a number, text in double "
     "quotes, true, false or null.\n"},
    {"a repeated key", "\"Title\": \"T\",", "\"Title\": \"T\", \"Title\": \"U\",", nullptr, nullptr,
     "d.json:1:16: $.Title: This member appears twice in the same object. Remove one.\n"},
    {"a repeated key in disguise", "{\"Name\": \"N2\"}",
     "{\"Name\": \"N2\", \"N\\u0061me\": \"N3\"}", nullptr, nullptr,
     "d.json:3:42: $.Nodes[1].Name: This member appears twice in the same object. Remove "
     "one.\n"},
    {"a list as the whole", nullptr, "[]", nullptr, nullptr,
     "d.json:1:1: Found an empty list, expected a design as a JSON object.\n"},
    {"an empty object", nullptr, "{}", nullptr, nullptr,
     "d.json:1:1: \"Cluster\" is missing. Add an object with the cluster's Name and WindowsServe"
     "r.\n"
     "d.json:1:1: \"Nodes\" is missing. Add a list of 1 to 64 nodes.\n"
     "d.json:1:1: \"Networks\" is missing. Add a list of networks.\n"
     "d.json:1:1: \"Quorum\" is missing. Add an object with the QuorumType (NodeMajority, "
     "NodeAndDiskMajority, NodeAndFileShareMajority, NodeAndCloudMajority, DiskOnly).\n"},
    {"a misspelt member", "\"Title\": \"T\"", "\"Titel\": \"T\"", nullptr, nullptr,
     "d.json:1:2: $.Titel: \"Titel\" is not a member of a design. Did you mean \"Title\"?\n"},
    {"a member in the wrong case", "{\"Name\": \"N1\"}", "{\"name\": \"N1\"}", nullptr, nullptr,
     "d.json:3:12: $.Nodes[0].name: \"name\" is not a member of a node. Did you mean \"Name\"?\n"},
    {"a member that begins with slashes", "\"Title\": \"T\"", "\"//\": \"T\"", nullptr, nullptr,
     "d.json:1:2: $[\"//\"]: \"//\" is not a member of a design. Members: $schema, Title, Cluster, "
     "Nodes, Networks, Storage, Quorum, Groups, \xe2\x80\xa6 and 23 more.\n"},
    {"a member with control characters", "\"Title\": \"T\"", "\"Ti\\u001b[31mtle\": \"T\"", nullptr,
     nullptr,
     "d.json:1:2: $[\"Ti\\u001b[31mtle\"]: \"Ti\\u001b[31mtle\" is not a member of a design. "
     "Members: $schema, Title, Cluster, Nodes, Networks, Storage, Quorum, Groups, \xe2\x80\xa6 and "
     "23 more.\n"},
    {"a description that is no text", "\"Title\": \"T\"", "\"Description\": 1", nullptr, nullptr,
     "d.json:1:17: $.Description: Found 1, expected text in quotes.\n"},
    {"an empty name", "\"Name\": \"N2\"", "\"Name\": \"\"", nullptr, nullptr,
     "d.json:3:36: $.Nodes[1].Name: Found \"\", expected a name of 1 to 128 characters.\n"},
    {"a name of 129 characters", "\"Name\": \"N2\"",
     "\"Name\": \"nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn"
     "nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn\"",
     nullptr, nullptr,
     "d.json:3:36: $.Nodes[1].Name: Found \"nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn"
     "nnnnnnnn…\", expected a name of 1 to 128 characters.\n"},
    {"a name with a control character", "\"Name\": \"H\"", "\"Name\": \"H\\u0007\"", nullptr,
     nullptr,
     "d.json:13:11: $.Groups[1].Name: Found \"H\\u0007\", expected a name without invisible "
     "characters.\n"},
    {"a name that turns the text around", "\"Name\": \"H\"", "\"Name\": \"H\342\200\256evil\"",
     nullptr, nullptr,
     "d.json:13:11: $.Groups[1].Name: Found \"H\\u202eevil\", expected a name without "
     "invisible characters.\n"},
    {"a name with a blank at its end", "\"Name\": \"H\"", "\"Name\": \"H \"", nullptr, nullptr,
     "d.json:13:11: $.Groups[1].Name: Found \"H \", expected a name without spaces at "
     "its start or end.\n"},
    {"a node's name with a blank", "\"Name\": \"N2\"", "\"Name\": \"N 2\"", nullptr, nullptr,
     "d.json:3:36: $.Nodes[1].Name: Found \"N 2\", expected a computer name (letters, "
     "digits, hyphens, underscores and periods).\n"},
    {"a number as a name", "\"Name\": \"H\"", "\"Name\": 7", nullptr, nullptr,
     "d.json:13:11: $.Groups[1].Name: Found 7, expected a name of 1 to 128 characters.\n"},
    {"two nodes of one name", "\"Name\": \"N2\"", "\"Name\": \"n1\"", nullptr, nullptr,
     "d.json:3:36: $.Nodes[1].Name: Another node is already called \"N1\". Choose a different "
     "name.\n"},
    {"no nodes", "[{\"Name\": \"N1\"}, {\"Name\": \"N2\"}]", "[]", nullptr, nullptr,
     "d.json:3:10: $.Nodes: Found an empty list, expected a list of 1 to 64 nodes.\n"},
    {"a node that is a text", "{\"Name\": \"N2\"}", "\"N2\"", nullptr, nullptr,
     "d.json:3:27: $.Nodes[1]: Found \"N2\", expected a node as a JSON object.\n"},
    {"an unknown version of Windows", "\"2019\"", "\"2018\"", nullptr, nullptr,
     "d.json:2:43: $.Cluster.WindowsServer: \"2018\" is not a version of Windows Server. "
     "Did you mean \"2012\"? Valid values: 2008 R2, 2012, 2012 R2, 2016, 2019, 2022, 2025.\n"},
    {"no version of Windows", ", \"WindowsServer\": \"2019\"", "", nullptr, nullptr,
     "d.json:2:12: $.Cluster: \"WindowsServer\" is missing. Add the version of Windows "
     "Server (2008 R2, 2012, 2012 R2, 2016, 2019, 2022, 2025).\n"},
    {"a property that 2012 R2 does not have", "\"2019\"", "\"2012 R2\", \"QuarantineThreshold\": 3",
     nullptr, nullptr,
     "d.json:2:54: $.Cluster.QuarantineThreshold: Windows Server 2012 R2 has no property "
     "\"QuarantineThreshold\". It requires 2016 or later.\n"},
    {"a threshold above the limit of 2008 R2", "\"2019\"",
     "\"2008 R2\", \"SameSubnetThreshold\": 11, \"CrossSubnetThreshold\": 10", nullptr, nullptr,
     "d.json:2:77: $.Cluster.SameSubnetThreshold: Found 11, expected an integer from 3 "
     "to 10 heartbeats.\n"},
    {"a property out of range", "\"2019\"", "\"2019\", \"SameSubnetDelay\": 100", nullptr, nullptr,
     "d.json:2:70: $.Cluster.SameSubnetDelay: Found 100, expected an integer from 250 "
     "to 2000 milliseconds.\n"},
    {"a property with a fraction", "\"2019\"", "\"2019\", \"SameSubnetThreshold\": 5.5", nullptr,
     nullptr,
     "d.json:2:74: $.Cluster.SameSubnetThreshold: Found 5.5, expected an integer from "
     "3 to 120 heartbeats.\n"},
    {"a property as a text", "\"2019\"", "\"2019\", \"SameSubnetThreshold\": \"5\"", nullptr,
     nullptr,
     "d.json:2:74: $.Cluster.SameSubnetThreshold: Found \"5\", expected an integer from "
     "3 to 120 heartbeats. Remove the quotes around the number.\n"},
    {"a flag of two", "\"2019\"", "\"2019\", \"DynamicQuorum\": 2", nullptr, nullptr,
     "d.json:2:68: $.Cluster.DynamicQuorum: Found 2, expected 0 or 1 (false or true).\n"},
    {"a duration without a unit", "\"2019\"", "\"2019\", \"ServiceRestartDelay\": 60", nullptr,
     nullptr,
     "d.json:2:74: $.Cluster.ServiceRestartDelay: Found 60, expected a duration such as "
     "\"90s\", \"1h30m\" or \"250ms\". Add a unit, such as \"s\", \"m\" or \"h\".\n"},
    {"an unknown provenance", "\"2019\"",
     "\"2019\", \"SameSubnetDelay\": {\"value\": 1000, \"provenance\": \"guessed\""
     "}",
     nullptr, nullptr,
     "d.json:2:100: $.Cluster.SameSubnetDelay.provenance: \"guessed\" is not a provenance. "
     "Valid values: given, measured, assumed.\n"},
    {"a provenance without a value", "\"2019\"",
     "\"2019\", \"SameSubnetDelay\": {\"provenance\": \"measured\"}", nullptr, nullptr,
     "d.json:2:70: $.Cluster.SameSubnetDelay: \"value\" is missing. Add the value that "
     "the provenance applies to.\n"},
    {"a distribution out of order", "{\"Name\": \"N1\"}",
     "{\"Name\": \"N1\", \"Boot\": \"triangular(10s, 5s, 30s)\"}", nullptr, nullptr,
     "d.json:3:34: $.Nodes[0].Boot: Found \"triangular(10s, 5s, 30s)\", expected durations "
     "in ascending order.\n"},
    {"an unknown distribution", "{\"Name\": \"N1\"}",
     "{\"Name\": \"N1\", \"Boot\": \"normal(10s, 5s)\"}", nullptr, nullptr,
     "d.json:3:34: $.Nodes[0].Boot: Found \"normal(10s, 5s)\", expected a duration such "
     "as \"30s\" or \"5y\", or a distribution: uniform(10s, 20s), triangular(5s, 10s, "
     "30s), exponential(20s), weibull(2, 5y), lognormal(4h, 12h), gamma(2, 3h), empirical(1h, "
     "2h, 9h), mixture(0.9 4h, 0.1 2d).\n"},
    {"a mean beyond all times", "{\"Name\": \"N1\"}",
     "{\"Name\": \"N1\", \"Boot\": \"weibull(0.1, 1y)\"}", nullptr, nullptr,
     "d.json:3:34: $.Nodes[0].Boot: Found \"weibull(0.1, 1y)\", expected a distribution "
     "with a mean of at most 285 years.\n"},
    {"an hour of the day that is none", "{\"Name\": \"H\", ",
     "{\"Name\": \"H\", \"FailbackWindowStart\": 24, ", nullptr, nullptr,
     "d.json:13:39: $.Groups[1].FailbackWindowStart: Found 24, expected an hour from 0 "
     "to 23, or -1 or 4294967295 for any time.\n"},
    {"failback to nobody", "{\"Name\": \"H\", ", "{\"Name\": \"H\", \"AutoFailbackType\": 1, ",
     nullptr, nullptr,
     "d.json:13:36: $.Groups[1].AutoFailbackType: Role H cannot fail back: it has no preferred "
     "owner. Set PreferredOwners, or set AutoFailbackType to 0.\n"},
    {"a network role of two", "\"Role\": 1", "\"Role\": 2", nullptr, nullptr,
     "d.json:5:27: $.Networks[1].Role: Found 2, expected 0 (None), 1 (Cluster) or "
     "3 (ClusterAndClient).\n"},
    {"no network for the nodes", "\"Role\": 1}", "\"Role\": 0}", "\"Role\": 3", "\"Role\": 0",
     "d.json:4:13: $.Networks: No network has Role 1 or 3, so the nodes cannot exchange "
     "heartbeats. Set Role to 1 or 3 for at least one network.\n"
     "d.json:9:58: $.Groups[0].Resources[0].Network: Clients cannot reach IP: network "
     "Net has Role 0. Move the address to the public network, or set Role to 3 for its "
     "network.\n"},
    {"an address that is none", "\"10.0.0.9\"", "\"10.0.0.256\"", nullptr, nullptr,
     "d.json:9:76: $.Groups[0].Resources[0].Address: Found \"10.0.0.256\", expected an "
     "IPv4 address, such as \"10.0.0.213\".\n"},
    {"an address outside its network", "\"10.0.0.9\"", "\"10.0.1.9\"", nullptr, nullptr,
     "d.json:9:76: $.Groups[0].Resources[0].Address: 10.0.1.9 (IP) is outside the subnet "
     "10.0.0.0, mask 255.255.255.0. Correct the address or the subnet mask.\n"},
    {"an address with its prefix length", "\"10.0.0.0\"", "\"10.0.0.0/20\"", nullptr, nullptr,
     "d.json:4:52: $.Networks[0].Address: The mask is not part of the address. Use "
     "\"10.0.0.0\", and in the network \"AddressMask\": \"255.255.240.0\".\n"},
    {"a mask that is no prefix length", "\"255.255.255.0\"", "\"/33\"", nullptr, nullptr,
     "d.json:4:79: $.Networks[0].AddressMask: Found \"/33\", expected a subnet mask, such as "
     "\"255.255.0.0\" or \"/16\".\n"},
    {"a property of a cluster that is not simulated", "\"Name\": \"C\"",
     "\"Name\": \"C\", \"ResiliencyLevel\": 2", nullptr, nullptr,
     "d.json:2:26: $.Cluster.ResiliencyLevel: \"ResiliencyLevel\" is a real property that "
     "clustersim doesn't simulate. Remove it.\n"},
    {"a property of a resource that is not simulated", "\"Disk\": \"D2\"",
     "\"Disk\": \"D2\", \"MaxIoLatency\": 1000", nullptr, nullptr,
     "d.json:11:66: $.Groups[0].Resources[2].MaxIoLatency: \"MaxIoLatency\" is a real property "
     "that clustersim doesn't simulate. Remove it.\n"},
    {"a majority with a witness of unknown kind", "\"NodeAndDiskMajority\", \"Disk\": \"D1\"",
     "\"Majority\", \"Network\": \"Net\"", nullptr, nullptr,
     "d.json:7:26: $.Quorum.QuorumType: \"Majority\" doesn't say what kind of witness is on the "
     "network. Use \"NodeAndFileShareMajority\" or \"NodeAndCloudMajority\".\n"},
    {"a mask with a hole", "255.255.255.0", "255.0.255.0", nullptr, nullptr,
     "d.json:4:79: $.Networks[0].AddressMask: Found \"255.0.255.0\", expected a subnet "
     "mask, such as \"255.255.0.0\" or \"/16\".\n"},
    {"a network address with host bits", "\"10.0.0.0\"", "\"10.0.0.1\"", nullptr, nullptr,
     "d.json:4:52: $.Networks[0].Address: 10.0.0.1 is not a network address: the mask "
     "is 255.255.255.0. Use the first address of the subnet.\n"},
    {"an address without a mask", ", \"AddressMask\": \"255.255.255.0\"", "", nullptr, nullptr,
     "d.json:4:14: $.Networks[0]: \"AddressMask\" is missing. Add the subnet mask of the "
     "address.\n"},
    {"one address for two nodes", "\"Role\": 3,",
     "\"Role\": 3, \"Interfaces\": [{\"Node\": \"N1\", \"Address\": \"10.0.0.213\""
     "}, {\"Node\": \"N2\", \"Address\": \"10.0.0.213\"}],",
     nullptr, nullptr,
     "d.json:4:123: $.Networks[0].Interfaces[1].Address: Nodes N1 and N2 have the same "
     "address on network Net: 10.0.0.213. Assign a unique address to each.\n"},
    {"an IP address on an internal network", "\"Network\": \"Net\", \"Address\": \"10.0.0.9\"",
     "\"Network\": \"Beat\"", nullptr, nullptr,
     "d.json:9:58: $.Groups[0].Resources[0].Network: Clients cannot reach IP: network "
     "Beat has Role 1. Move the address to the public network, or set Role to 3 for its "
     "network.\n"},
    {"an unknown network", "\"Network\": \"Net\"", "\"Network\": \"Nett\"", nullptr, nullptr,
     "d.json:9:58: $.Groups[0].Resources[0].Network: There is no network \"Nett\". Did "
     "you mean \"Net\"? Defined: Net, Beat.\n"},
    {"a disk that two resources stand for",
     "{\"Name\": \"Other\", \"ResourceType\": \"Generic Service\"}",
     "{\"Name\": \"Other\", \"ResourceType\": \"Physical Disk\", \"Disk\": \"D2\""
     "}",
     nullptr, nullptr,
     "d.json:13:89: $.Groups[1].Resources[0].Disk: Resource Data already uses disk \"D2\". "
     "Choose another disk.\n"},
    {"a service with a disk", "{\"Name\": \"Other\", ", "{\"Name\": \"Other\", \"Disk\": \"D1\", ",
     nullptr, nullptr,
     "d.json:13:48: $.Groups[1].Resources[0].Disk: Only a Physical Disk resource can have "
     "\"Disk\". Remove it.\n"},
    {"an unknown resource type", "\"Network Name\"", "\"Networkname\"", nullptr, nullptr,
     "d.json:10:33: $.Groups[0].Resources[1].ResourceType: \"Networkname\" is not a resource "
     "type. Did you mean \"Network Name\"? Valid values: Physical Disk, IP Address, Network "
     "Name, Generic Service, Generic Application, Generic Script, SQL Server, SQL Server "
     "Agent, … and 5 more.\n"},
    {"a network name without an address", "\"Network Name\", \"DependencyExpression\": \"([IP])\"",
     "\"Network Name\"", nullptr, nullptr,
     "d.json:10:2: $.Groups[0].Resources[1]: Resource NN (Network Name) does not depend "
     "on a resource of type IP Address. Add the resource and the dependency.\n"},
    {"an unknown provider", "[NN] and [Data]", "[NN] and [Date]", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: The group has no resource "
     "\"Date\". Did you mean \"Data\"? Resources: IP, NN, Data, Svc.\n"},
    {"a provider in another role", "[NN] and [Data]", "[NN] and [Other]", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: \"Other\" belongs to "
     "another group. A resource can only depend on resources of its own group: IP, NN, "
     "Data, Svc.\n"},
    {"a circle of one", "[NN] and [Data]", "[Svc]", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Circular dependency: "
     "Svc -> Svc. Remove one of these dependencies.\n"},
    {"a circle of two", "\"Disk\": \"D2\"", "\"Disk\": \"D2\", \"DependencyExpression\": \"[Svc]\"",
     nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Circular dependency: "
     "Data -> Svc -> Data. Remove one of these dependencies.\n"},
    {"an expression without an operator", "[NN] and [Data]", "[NN] [Data]", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"[NN] [Data]\", "
     "expected \"and\" or \"or\" at character 6.\n"},
    {"an expression that does not end", "[NN] and [Data]", "[NN] and", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"[NN] and\", "
     "expected a resource name in brackets, such as [Cluster Disk 1] at character 9.\n"},
    {"an open parenthesis", "[NN] and [Data]", "([NN] and [Data]", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"([NN] and [Data]\", "
     "expected a closing parenthesis at character 17.\n"},
    {"a closing parenthesis too many", "[NN] and [Data]", "[NN] and [Data])", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"[NN] and [Data])\", "
     "expected an opening parenthesis for each closing one at character 16.\n"},
    {"a name without a bracket", "[NN] and [Data]", "[NN] and Data", nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"[NN] and Data\", "
     "expected a resource name in brackets, such as [Cluster Disk 1] at character 10.\n"},
    {"parentheses without end", "[NN] and [Data]",
     "((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((([NN]))))))"
     ")))))))))))))))))))))))))))))))))))))))))))))))))))))))))))",
     nullptr, nullptr,
     "d.json:12:77: $.Groups[0].Resources[3].DependencyExpression: Found \"((((((((((((((((((((("
     "(((((((((((((((((((((((((((((((((((((((…\", expected at most 64 levels of parentheses "
     "at character 65.\n"},
    {"a role that depends on itself", "{\"Name\": \"H\", ",
     "{\"Name\": \"H\", \"DependsOn\": [\"G\", \"H\"], ", nullptr, nullptr,
     "d.json:13:29: $.Groups[1].DependsOn: Circular dependency: H -> H. Remove one of "
     "these dependencies.\n"},
    {"no possible owner in common", "\"Disk\": \"D2\"",
     "\"Disk\": \"D2\", \"PossibleOwners\": [\"N1\"]}, {\"Name\": \"More\", \"Res"
     "ourceType\": \"Generic Service\", \"PossibleOwners\": [\"N2\"]",
     nullptr, nullptr,
     "d.json:8:12: $.Groups[0]: No node is a possible owner of all resources of role G. "
     "Choose a node that can own all resources of the role.\n"},
    {"an owner that may not own", "\"Groups\": [{\"Name\": \"G\",",
     "\"Groups\": [{\"Name\": \"G\", \"OwnerNode\": \"N3\",", nullptr, nullptr,
     "d.json:8:39: $.Groups[0].OwnerNode: There is no node \"N3\". Did you mean \"N1\"? "
     "Defined: N1, N2.\n"},
    {"a quorum without its witness", ", \"Disk\": \"D1\"}", "}", nullptr, nullptr,
     "d.json:7:11: $.Quorum: QuorumType NodeAndDiskMajority requires a witness. Add \"QuorumReso"
     "urce\" or \"Disk\".\n"},
    {"a witness that is not wanted", "NodeAndDiskMajority", "NodeMajority", nullptr, nullptr,
     "d.json:7:42: $.Quorum.Disk: QuorumType NodeMajority has no witness. Remove \"Disk\", "
     "or choose another type.\n"},
    {"a witness that is no disk", "\"Disk\": \"D1\"}", "\"QuorumResource\": \"Svc\"}", nullptr,
     nullptr,
     "d.json:7:67: $.Quorum.QuorumResource: NodeAndDiskMajority requires a resource of "
     "type Physical Disk; \"Svc\" is of type Generic Service.\n"
     "d.json:7:67: $.Quorum.QuorumResource: \"Svc\" is not in the core group. Choose a "
     "resource of \"Cluster Group\".\n"},
    {"a witness that holds data", "\"Disk\": \"D1\"}", "\"Disk\": \"D2\"}", nullptr, nullptr,
     "d.json:7:57: $.Quorum.Disk: The witness disk D2 also belongs to role G (resource "
     "Data). Use a different disk for the role.\n"},
    {"a name that the witness will have", "\"Name\": \"Other\"", "\"Name\": \"Witness Disk\"",
     nullptr, nullptr,
     "d.json:13:39: $.Groups[1].Resources[0].Name: \"Witness Disk\" is the name of the "
     "witness resource that the cluster creates. Choose another name, or set this resource "
     "as the \"QuorumResource\".\n"},
    {"a witness that nobody sees", "{\"Name\": \"D1\"}", "{\"Name\": \"D1\", \"SeenBy\": []}",
     nullptr, nullptr,
     "d.json:7:57: $.Quorum.Disk: No node has access to the witness disk D1. Make the "
     "disk available to every node.\n"},
    {"a cloud witness in 2012 R2", "\"2019\"},", "\"2012 R2\"},",
     "NodeAndDiskMajority\", \"Disk\": \"D1\"", "NodeAndCloudMajority\", \"Network\": \"Net\"",
     "d.json:7:26: $.Quorum.QuorumType: A cloud witness requires Windows Server 2016 or "
     "later; the cluster runs 2012 R2. Use a different witness, or a later version of "
     "Windows Server.\n"},
    {"an unknown quorum type", "NodeAndDiskMajority", "NodeAndDiskMajorty", nullptr, nullptr,
     "d.json:7:26: $.Quorum.QuorumType: \"NodeAndDiskMajorty\" is not a quorum type. Did "
     "you mean \"NodeAndDiskMajority\"? Valid values: NodeMajority, NodeAndDiskMajority, "
     "NodeAndFileShareMajority, NodeAndCloudMajority, DiskOnly.\n"},
};

static const struct mistake in_scenarios[] = {
    {"an unknown verb", "\"PowerLoss\"", "\"PowerLos\"", nullptr, nullptr,
     "s.json:3:36: $.actions[0].do: There is no action \"PowerLos\". Did you mean \"PowerLoss\"?"
     "\n"},
    {"an unknown node", "\"do\": \"PowerLoss\", \"node\": \"N1\"",
     "\"do\": \"PowerLoss\", \"node\": \"N3\"", nullptr, nullptr,
     "s.json:3:57: $.actions[0].node: There is no node \"N3\". Did you mean \"N1\"? Defined: "
     "N1, N2.\n"},
    {"a verb without its object", "\"do\": \"PowerLoss\", \"node\": \"N1\"",
     "\"do\": \"PowerLoss\"", nullptr, nullptr,
     "s.json:3:2: $.actions[0]: PowerLoss requires a machine. Add \"node\" or \"computer\".\n"},
    {"an option of another verb", "\"do\": \"PowerLoss\", ",
     "\"do\": \"PowerLoss\", \"drain\": true, ", nullptr, nullptr,
     "s.json:3:49: $.actions[0].drain: \"drain\" is not a member of PowerLoss. Members: "
     "node, computer, id, do, at, after, when, delay, \xe2\x80\xa6 and 3 more.\n"},
    {"an action without a time", "\"at\": \"1h\", ", "", nullptr, nullptr,
     "s.json:5:2: $.actions[2]: The action has no time. Use one of \"at\", \"after\" or "
     "\"when\".\n"},
    {"an action with two times", "\"at\": \"1h\", ", "\"at\": \"1h\", \"after\": \"loss\", ",
     nullptr, nullptr,
     "s.json:5:2: $.actions[2]: The action has more than one time. Use one of \"at\", "
     "\"after\" or \"when\".\n"},
    {"a delay beside at", "\"at\": \"1h\", ", "\"at\": \"1h\", \"delay\": \"1s\", ", nullptr,
     nullptr,
     "s.json:5:15: $.actions[2].delay: \"delay\" is only allowed with \"after\" or \"when\". "
     "Remove it.\n"},
    {"an action after the end", "\"at\": \"1h\"", "\"at\": \"3h\"", nullptr, nullptr,
     "s.json:5:9: $.actions[2].at: The run ends after 2h, before this action. Increase \"until\", "
     "or remove the action.\n"},
    {"an action after one that is not there", "\"after\": \"loss\", \"delay\"",
     "\"after\": \"los\", \"delay\"", nullptr, nullptr,
     "s.json:4:26: $.actions[1].after: There is no action \"los\". Did you mean \"loss\"? "
     "Defined: loss, back, a3.\n"},
    {"actions that wait for each other", "\"at\": \"10m\"", "\"after\": \"back\"", nullptr, nullptr,
     "s.json:3:26: $.actions[0].after: The actions wait for each other. Give one of them "
     "a time (\"at\").\n"},
    {"two actions of one id", "\"id\": \"back\"", "\"id\": \"loss\"", nullptr, nullptr,
     "s.json:4:9: $.actions[1].id: Another action is already called \"loss\". Choose a "
     "different name.\n"},
    {"a state that a role does not have", "\"is\": \"Online\"", "\"is\": \"Up\"", nullptr, nullptr,
     "s.json:7:23: $.expect[0].is: \"Up\" is not a state of a group. Valid values: Online, "
     "Offline, Failed, PartialOnline, Pending, working, not working.\n"},
    {"an expectation without a time", "\"within\": \"90s\", ", "", nullptr, nullptr,
     "s.json:7:2: $.expect[0]: A member is missing. Add one of within, at, always, never, "
     "atEnd.\n"},
    {"an expectation with two times", "\"within\": \"90s\", ",
     "\"within\": \"90s\", \"atEnd\": true, ", nullptr, nullptr,
     "s.json:7:2: $.expect[0]: Only one of these members is allowed: within, at, always, "
     "never, atEnd.\n"},
    {"an expectation of a role", "{\"group\": \"G\", \"is\"", "{\"role\": \"G\", \"is\"", nullptr,
     nullptr,
     "s.json:7:3: $.expect[0].role: \"role\" is not a member of an expectation. Use \"group\" (a "
     "role).\n"},
    {"an expectation without a subject", "\"group\": \"G\", \"is\"", "\"is\"", nullptr, nullptr,
     "s.json:7:2: $.expect[0]: The expectation has no subject. Use one of cluster, node, "
     "group, resource, network, interface, vote, rule, event, host, service, drain, status, "
     "database, computer, copy, client, account, certificate, external, monitoring, "
     "component, target.\n"},
    {"an expectation with two subjects", "\"group\": \"G\", \"is\"",
     "\"group\": \"G\", \"node\": \"N1\", \"is\"", nullptr, nullptr,
     "s.json:7:2: $.expect[0]: The expectation has more than one subject. Use one of cluster, "
     "node, group, resource, network, interface, vote, rule, event, host, service, drain, "
     "status, database, computer, copy, client, account, certificate, external, monitoring, "
     "component, target.\n"},
    {"a for beside within", "\"within\": \"90s\"", "\"within\": \"90s\", \"for\": \"1m\"", nullptr,
     nullptr,
     "s.json:7:62: $.expect[0].for: \"for\" is only allowed with \"always\" or \"never\". "
     "Remove it.\n"},
    {"an event without a number", "\"exactly\": 1", "\"about\": {\"node\": \"N1\"}", nullptr,
     nullptr,
     "s.json:8:2: $.expect[1]: A member is missing. Add one of exactly, atLeast, atMost.\n"},
    {"an event with a state", "\"exactly\": 1", "\"exactly\": 1, \"is\": \"Up\"", nullptr, nullptr,
     "s.json:8:46: $.expect[1].is: \"is\" is not allowed in an expectation about events. "
     "Members: event, node, about, exactly, atLeast, atMost, within, for, after.\n"},
    {"an event that no run logs", "\"event\": 1135", "\"event\": 11135", nullptr, nullptr,
     "s.json:8:12: $.expect[1].event: No run logs event 11135. Did you mean 1135 (the node left "
     "the "
     "active membership)?\n"},
    {"a deadline for what must not happen", "\"exactly\": 1", "\"exactly\": 0, \"within\": \"1m\"",
     nullptr, nullptr,
     "s.json:8:46: $.expect[1].within: \"within\" is for events that must be logged. For events "
     "that must not, use \"for\": the time in which they would be too many.\n"},
    {"a duration for what must happen", "\"exactly\": 1", "\"atLeast\": 1, \"for\": \"1m\"",
     nullptr, nullptr,
     "s.json:8:46: $.expect[1].for: \"for\" is only allowed with \"atMost\" or \"exactly\": 0. Use "
     "\"within\".\n"},
    {"a verdict that is none", "{\"event\": 1135, \"node\": \"N2\", \"exactly\": 1}",
     "{\"rule\": \"SAFE-1\", \"verdict\": \"ok\"}", nullptr, nullptr,
     "s.json:8:32: $.expect[1].verdict: \"ok\" is not a verdict. Valid values: pass, fail, "
     "not exercised.\n"},
    {"an outage of a node", "{\"event\": 1135, \"node\": \"N2\", \"exactly\": 1}",
     "{\"node\": \"N1\", \"outage\": {\"atMost\": \"1m\"}}", nullptr, nullptr,
     "s.json:8:17: $.expect[1].outage: \"outage\" is only allowed with \"group\", \"resource\", "
     "\"database\", \"component\" or \"client\".\n"},
    {"no until", ", \"until\": \"2h\"", "", nullptr, nullptr,
     "s.json:1:1: \"until\" is missing. Add the length of the run, such as \"2h\".\n"},
    {"an until of nothing", "\"2h\"", "\"0s\"", nullptr, nullptr,
     "s.json:1:25: $.until: Found \"0s\", expected a duration of at least 1us.\n"},
    {"a time of day that is none", "\"until\": \"2h\"",
     "\"until\": \"2h\", \"startsAt\": \"24:00\"", nullptr, nullptr,
     "s.json:1:43: $.startsAt: Found \"24:00\", expected a time of day, such as \"08:00\".\n"},
    {"a seed that is none", "\"until\": \"2h\"", "\"until\": \"2h\", \"seed\": -1", nullptr,
     nullptr, "s.json:1:39: $.seed: Found -1, expected an integer from 0 to 9007199254740992.\n"},
    {"a misspelt member of a scenario", "\"expect\"", "\"expects\"", nullptr, nullptr,
     "s.json:6:1: $.expects: \"expects\" is not a member of a scenario. Did you mean \"expect\"?"
     "\n"},
    {"a design in a file where none may be opened", nullptr,
     "{\"until\": \"1h\", \"design\": \"x.json\"}", nullptr, nullptr,
     "s.json:1:27: $.design: Other files cannot be opened here. Include the design as "
     "an object.\n"},
    {"a property that the cluster does not have",
     "\"do\": \"Move-ClusterGroup\", \"group\": \"G\", \"to\": \"N1\"",
     "\"do\": \"Set-Property\", \"property\": \"RestartDelay\", \"value\": 1", nullptr, nullptr,
     "s.json:5:49: $.actions[2].property: \"RestartDelay\" is not a property of a cluster. "
     "Valid values: SameSubnetDelay, SameSubnetThreshold, CrossSubnetDelay, CrossSubnetThreshold"
     ", ClusSvcHangTimeout, HangRecoveryAction, ClusSvcRegroupTickInMilliseconds, RegroupTicks, "
     "… and 24 more.\n"},
    {"a value out of its property's range",
     "\"do\": \"Move-ClusterGroup\", \"group\": \"G\", \"to\": \"N1\"",
     "\"do\": \"Set-Property\", \"property\": \"SameSubnetThreshold\", \"value\":"
     " 1",
     nullptr, nullptr,
     "s.json:5:81: $.actions[2].value: Found 1, expected an integer from 3 to 120 heartbeats.\n"},
    {"a node on two sides", "\"do\": \"Move-ClusterGroup\", \"group\": \"G\", \"to\": \"N1\"",
     "\"do\": \"SplitNetwork\", \"network\": \"Net\", \"sides\": [[\"N1\"], [\"N1"
     "\", \"N2\"]]",
     nullptr, nullptr,
     "s.json:5:73: $.actions[2].sides[1]: A node of this side is also on another side. "
     "Put each node on one side.\n"},
    {"a loss above one", "\"do\": \"Move-ClusterGroup\", \"group\": \"G\", \"to\": \"N1\"",
     "\"do\": \"LosePackets\", \"network\": \"Net\", \"value\": 1000001", nullptr, nullptr,
     "s.json:5:63: $.actions[2].value: Found 1000001, expected an integer from 0 to 1000000 "
     "parts per million.\n"},
    {"a change of what is not there", "\"until\": \"2h\"",
     "\"until\": \"2h\", \"changes\": {\"Groups[X].Priority\": 1000}", nullptr, nullptr,
     "s.json:1:51: The list has no element \"X\". Elements: G, H.\n"},
    {"a change to a wrong value", "\"until\": \"2h\"",
     "\"until\": \"2h\", \"changes\": {\"Cluster.SameSubnetDelay\": 1}", nullptr, nullptr,
     "s.json:1:70: $.design.Cluster.SameSubnetDelay: Found 1, expected an integer from "
     "250 to 2000 milliseconds.\n"},
    {"a mistake in the design inside", "\"Disk\": \"D1\"", "\"Disk\": \"D3\"", nullptr, nullptr,
     "s.json:15:57: $.design.Quorum.Disk: There is no disk \"D3\". Did you mean \"D1\"? "
     "Defined: D1, D2.\n"},
};

static const struct {
    const char *name, *set, *message;
} in_overrides[] = {
    {"no equals sign", "Nodes",
     "--set 1:1:1: Found \"Nodes\", expected PATH=VALUE, such as Cluster.SameSubnetThreshold=10."
     "\n"},
    {"no path", "=3",
     "--set 1:1:1: Found \"=3\", expected PATH=VALUE, such as Cluster.SameSubnetThreshold=10.\n"},
    {"an unknown root", "Clustr.SameSubnetDelay=1000",
     "--set 1:1:1: \"Clustr\" is not a member of a design or scenario. Did you mean \"Cluster\"? "
     "Members: Cluster, Nodes, Networks, Storage, Quorum, Groups, Title, until, \xe2\x80\xa6 and "
     "31 more.\n"},
    {"an unknown element", "Groups[g2].Priority=1000",
     "--set 1:1:8: The list has no element \"g2\". Elements: G, H.\n"},
    {"an unknown property", "Cluster.SameSubnetDelai=1000",
     "--set 1:1:1: $.Cluster.SameSubnetDelai: \"SameSubnetDelai\" is not a member of a "
     "cluster. Did you mean \"SameSubnetDelay\"?\n"},
    {"a value out of range", "Cluster.SameSubnetDelay=10",
     "--set 1:1:25: $.Cluster.SameSubnetDelay: Found 10, expected an integer from 250 "
     "to 2000 milliseconds.\n"},
    {"a text for a number", "Cluster.SameSubnetDelay=fast",
     "--set 1:1:25: $.Cluster.SameSubnetDelay: Found \"fast\", expected an integer from "
     "250 to 2000 milliseconds.\n"},
    {"a path that ends in an element", "Nodes[N1]=3",
     "--set 1:1:1: \"Nodes[N1]\" is a whole element. Name one of its members, give an "
     "object to replace it, or null to remove it.\n"},
    {"a new element in the middle of a path", "Nodes[+].Name=N3",
     "--set 1:1:7: \"+\" is only allowed at the end of a path. Add a new element with "
     "all its members: PATH[+]={…}\n"},
    {"a new element of what is no list", "Cluster[+]={\"Name\": \"C\"}",
     "--set 1:1:1: \"Cluster\" is not a list. [+] adds an element to a list.\n"},
    {"a new element that is nothing", "Nodes[+]=null",
     "--set 1:1:7: The new element is missing. Add it: PATH[+]={…}\n"},
    {"a new element of a list that there cannot be", "Groups[G].Resorces[+]={}",
     "--set 1:1:1: $.Groups[0].Resorces: \"Resorces\" is not a member of a group. Did "
     "you mean \"Resources\"?\n"},
    {"a new element with a mistake", "Nodes[+]={\"Name\": \"N3\", \"Hardwar\": 1}",
     "--set 1:1:25: $.Nodes[2].Hardwar: \"Hardwar\" is not a member of a node. Did you "
     "mean \"Hardware\"?\n"},
    {"a bracket that does not close", "Nodes[N1.Boot=3s",
     "--set 1:1:1: Found \"Nodes[N1.Boot=3s\", expected PATH=VALUE, such as Cluster.SameSubnetTh"
     "reshold=10.\n"},
    {"a member of a text", "Title.X=1",
     "--set 1:1:7: There is no \"X\": the value before it has no members.\n"},
    {"removing what is not there", "Cluster.SameSubnetDelay=null",
     "--set 1:1:9: The file does not set \"SameSubnetDelay\". Members: Name, WindowsServer.\n"},
};

static const char *mistaken(struct cs_arena *arena, const char *text, const struct mistake *mistake)
{
    if (mistake->from == nullptr) {
        return mistake->to;
    }
    text = cs_edited(arena, text, mistake->from, mistake->to);
    return mistake->from_too == nullptr
               ? text
               : cs_edited(arena, text, mistake->from_too, mistake->to_too);
}

Test(messages, a_mistake_in_a_design_is_told_with_its_place_and_what_was_expected)
{
    for (size_t i = 0; i < CS_LEN(in_designs); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
        const char *text = mistaken(arena, cs_design_text, &in_designs[i]);
        const char *got = cs_design_messages(arena, text, nullptr, 0);
        cr_expect_str_eq(got, in_designs[i].message, "%s: %s", in_designs[i].name, got);
        cs_arena_free(arena);
    }
}

Test(messages, a_mistake_in_a_scenario_is_told_with_its_place_and_what_was_expected)
{
    for (size_t i = 0; i < CS_LEN(in_scenarios); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
        const char *text = mistaken(arena, cs_scenario_text(arena), &in_scenarios[i]);
        const char *got = cs_scenario_messages(arena, text, nullptr, 0);
        cr_expect_str_eq(got, in_scenarios[i].message, "%s: %s", in_scenarios[i].name, got);
        cs_arena_free(arena);
    }
}

Test(messages, a_mistake_in_an_override_names_the_override_as_its_file)
{
    for (size_t i = 0; i < CS_LEN(in_overrides); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
        cr_expect_str_eq(cs_design_messages(arena, cs_design_text, &in_overrides[i].set, 1),
                         in_overrides[i].message, "%s", in_overrides[i].name);
        cs_arena_free(arena);
    }
}

Test(messages, the_unchanged_texts_bring_none)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    cr_expect_str_eq(cs_design_messages(arena, cs_design_text, nullptr, 0), "");
    cr_expect_str_eq(cs_scenario_messages(arena, cs_scenario_text(arena), nullptr, 0), "");
    cs_arena_free(arena);
}

Test(messages, several_mistakes_are_told_at_once_in_the_order_of_the_file)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    char *text = cs_edited(arena, cs_design_text, "\"Disk\": \"D1\"", "\"Disk\": \"D9\"");
    text = cs_edited(arena, text, "\"Title\": \"T\"", "\"Title\": 1");
    text = cs_edited(arena, text, "\"Role\": 1", "\"Role\": 4");
    cr_expect_str_eq(
        cs_design_messages(arena, text, nullptr, 0),
        "d.json:1:11: $.Title: Found 1, expected text in quotes.\n"
        "d.json:5:27: $.Networks[1].Role: Found 4, expected 0 (None), 1 (Cluster) or 3 "
        "(ClusterAndClient).\n"
        "d.json:7:57: $.Quorum.Disk: There is no disk \"D9\". Did you mean \"D1\"? Defined: "
        "D1, D2.\n");
    cs_arena_free(arena);
}

Test(messages, after_twenty_mistakes_the_rest_is_counted)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_text list = {0};
    for (int i = 0; i < 25; i++) {
        cs_text_printf(&list, ", \"X%d\": 1", i);
    }
    char *text = cs_edited(arena, cs_design_text, "\"Title\": \"T\"",
                           cs_arena_printf(arena, "\"Title\": \"T\"%s", list.bytes));
    cs_text_free(&list);
    const char *messages = cs_design_messages(arena, text, nullptr, 0);
    cr_expect_not_null(strstr(messages, "\"X19\" is not a member"));
    cr_expect_null(strstr(messages, "\"X20\""));
    cr_expect_not_null(strstr(messages, "\nand 5 more errors\n"));
    cs_arena_free(arena);
}

Test(messages, a_missing_file_is_the_environments_failure_in_one_sentence)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    cr_expect_null(cs_design_load(arena, "no/such\033file.json", nullptr, &diags));
    cr_expect_str_eq(diags.environment,
                     "no/such\\u001bfile.json cannot be read: no such file or directory");
    cr_expect_eq(cs_diags_exit_status(&diags), 3);
    cs_diags_init(&diags, arena);
    cr_expect_null(cs_design_load(arena, "/", nullptr, &diags));
    cr_expect_str_eq(diags.environment, "/ cannot be read: it is a folder");
    cs_arena_free(arena);
}

Test(messages, a_missing_design_is_the_scenarios_mistake_at_its_place)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    struct cs_diags diags;
    cs_diags_init(&diags, arena);
    static const char text[] = "{\"until\": \"1h\",\n \"design\": \"gone.json\"}";
    cr_expect_null(cs_scenario_read(arena, "a/s.json", text, sizeof text - 1, nullptr, &diags));
    struct cs_text out = {0};
    cs_diags_text(&diags, &out);
    cr_expect_str_eq(
        out.bytes,
        "a/s.json:2:12: $.design: The design \"a/gone.json\" cannot be read: no such file "
        "or directory.\n");
    cr_expect_eq(cs_diags_exit_status(&diags), 3); /* as of any file that is not there */
    cs_text_free(&out);
    cs_arena_free(arena);
}

Test(messages, a_design_given_as_a_scenario_is_one_error)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 26);
    cr_expect_str_eq(
        cs_scenario_messages(arena, cs_design_text, nullptr, 0),
        "s.json:1:1: This is a design, not a scenario. Add --fault to `clustersim run` to "
        "simulate a failure of it, use `clustersim check` to review it, "
        "or name it in the \"design\" member of a scenario.\n");
    cs_arena_free(arena);
}

/* What a design may be written with as well: messages about it, "" for none. */
Test(messages, a_design_is_read_as_it_is_likely_to_be_written)
{
    static const struct {
        const char *from, *to, *set, *message;
    } cases[] = {
        {"\"WindowsServer\": \"2019\", \"Local", "\"WindowsServer\": 2019, \"Local", nullptr, ""},
        {"", "", "Cluster.WindowsServer=2019", ""},
        {"\"WindowsServer\": \"2019\", \"Local", "\"WindowsServer\": 2018, \"Local", nullptr,
         "d.json:3:43: $.Nodes[0].WindowsServer: Found 2018, expected a version of Windows "
         "Server (2008 R2, 2012, 2012 R2, 2016, 2019, 2022, 2025).\n"},
        {"\"Type\": \"iSCSI\"", "\"Type\": \"SAS\"", nullptr, ""},
        {"\"Component\": \"Smart Client\"", "\"Component\": \"smart CLIENT\"", nullptr, ""},
        {"\"Service\": \"Event Server\"", "\"Service\": \"event server\"", nullptr, ""},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const char *text = cs_edited(arena, cs_software_design_text, cases[i].from, cases[i].to);
        size_t n_sets = cases[i].set != nullptr ? 1 : 0;
        cr_expect_str_eq(cs_design_messages(arena, text, &cases[i].set, n_sets), cases[i].message,
                         "%zu", i);
        cs_arena_free(arena);
    }
}

/* Whoever misspells one name gets one error, though others refer to it. */
Test(messages, one_mistake_is_one_error)
{
    static const struct {
        const char *from, *to, *message;
    } cases[] = {
        {"{\"Name\": \"R1\"", "{\"Nmae\": \"R1\"",
         "d.json:28:16: $.Computers[0].Nmae: \"Nmae\" is not a member of a computer. Did you mean "
         "\"Name\"?\n"},
        {"{\"Name\": \"R1\"", "{\"Name\": \"R11\"",
         "d.json:38:37: $.SqlServer.Databases[2].FileShareOn: There is no computer \"R1\". Did you "
         "mean \"R11\"? Defined: R11, R2. The same error occurs in 3 more places.\n"},
        {"\"Computers\":", "\"Computer\":",
         "d.json:28:1: $.Computer: \"Computer\" is not a member of a design. Did you mean "
         "\"Computers\"?\n"},
    };
    for (size_t i = 0; i < CS_LEN(cases); i++) {
        struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
        const char *text = cs_edited(arena, cs_software_design_text, cases[i].from, cases[i].to);
        cr_expect_str_eq(cs_design_messages(arena, text, nullptr, 0), cases[i].message);
        cs_arena_free(arena);
    }
}

/* A mistake in the design keeps no other one of the scenario's own members from being told. */
Test(messages, an_unknown_member_hides_no_other_mistake)
{
    struct cs_arena *arena = cs_arena_new((size_t)1 << 28);
    const char *text = "{\"untill\": \"2h\", \"seed\": \"x\", \"design\": {}, "
                       "\"actions\": [{\"at\": \"1s\", \"do\": \"Crasch\"}]}";
    const char *messages = cs_scenario_messages(arena, text, nullptr, 0);
    static const char *const each[] = {"$.untill: ", "$.seed: ", "\"Cluster\" is missing",
                                       "\"Crash\"?"};
    for (size_t i = 0; i < CS_LEN(each); i++) {
        cr_expect_not_null(strstr(messages, each[i]), "%s: %s", each[i], messages);
    }
    cs_arena_free(arena);
}
