#include "scenarios/src/check/remedies.h"

#include <stdio.h>
#include <string.h>

#include "models/design/design.h"

const struct cs_remedy cs_remedies[CS_REMEDIES] = {
#define REMEDY(name, id, type, cause) {id, CS_REMEDY_##type, cause},
#include "scenarios/src/check/remedies.def"
};

bool cs_names_remedy(const char *name, const char *id)
{
    char family[CS_NAME_MAX] = "";
    size_t length = strcspn(id, ":");
    memcpy(family, id, length < sizeof family ? length : 0);
    return cs_same_name(name, id) || (family[0] != '\0' && cs_same_name(name, family));
}

/* Two remedies are also architectures. */
static bool covers_synonym(const char *name, const char *id)
{
    static const char *const synonyms[][2] = {{"virtual-machine", "architecture:virtual-server"},
                                              {"cluster", "architecture:cluster"}};
    bool covers = false;
    for (size_t i = 0; i < CS_LEN(synonyms); i++) {
        for (int side = 0; side < 2; side++) {
            covers = covers || (cs_names_remedy(synonyms[i][side], id) &&
                                cs_names_remedy(name, synonyms[i][1 - side]));
        }
    }
    return covers;
}

bool cs_covers_remedy(const char *name, const char *id)
{
    char as_move[3 * CS_NAME_MAX] = "";
    if (cs_names_remedy(cs_remedies[CS_R_RESTART].id, id)) {
        (void)snprintf(as_move, sizeof as_move, "%s%s", cs_remedies[CS_R_MOVE].id,
                       id + strcspn(id, ":"));
    }
    return cs_names_remedy(name, id) || covers_synonym(name, id) ||
           (as_move[0] != '\0' && cs_names_remedy(name, as_move));
}

bool cs_is_for_architecture(enum cs_remedy_id remedy)
{
    return remedy >= CS_R_ARCHITECTURE && remedy <= CS_R_SQL_LICENCE;
}

enum cs_remedy_id cs_remedy_find(const char *id)
{
    int remedy = 0;
    while (remedy < CS_REMEDIES && !cs_names_remedy(cs_remedies[remedy].id, id)) {
        remedy++;
    }
    return (enum cs_remedy_id)remedy;
}
