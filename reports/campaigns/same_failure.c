/* The same failure in two designs. A cluster calls XProtect's services by the names of its
 * resources, a single server by those of the components. */
#include <string.h>

#include "reports/campaigns/tell.h"

static const char product[] = "Milestone XProtect ";

/* An identifier, "ServiceHang of Milestone XProtect Event Server", as kind and target. */
struct identity {
    const char *kind, *target;
    size_t kind_length;
};

static struct identity identify(const char *name)
{
    static const char of[] = " of ", component[] = "ComponentCrash", service[] = "ServiceCrash";
    const char *at = strstr(name, of);
    if (at == NULL) {
        return (struct identity){name, "", strlen(name)};
    }
    struct identity identity = {name, at + strlen(of), (size_t)(at - name)};
    if (strncmp(identity.target, product, strlen(product)) == 0) {
        identity.target += strlen(product);
    }
    if (strcmp(identity.target, "Data Collector Server") == 0) {
        identity.target = "Data Collector";
    }
    if (identity.kind_length == strlen(component) &&
        strncmp(name, component, strlen(component)) == 0) {
        identity.kind = service;
        identity.kind_length = strlen(service);
    }
    return identity;
}

bool cs_is_same_failure(const char *name, const char *other)
{
    const struct identity a = identify(name), b = identify(other);
    return a.kind_length == b.kind_length && strncmp(a.kind, b.kind, a.kind_length) == 0 &&
           strcmp(a.target, b.target) == 0;
}

const struct cs_sizing_process *cs_same_failure_in(const struct cs_sizing *sizing, const char *name)
{
    const struct cs_sizing_process *found = cs_sizing_failure(sizing, name);
    for (size_t i = 0; found == NULL && i < sizing->n_processes; i++) {
        found = cs_is_same_failure(sizing->processes[i].name, name) ? &sizing->processes[i] : NULL;
    }
    return found;
}

const char *cs_failure_title(struct cs_arena *arena, const char *title)
{
    const char *at = strstr(title, product);
    return at == NULL
               ? title
               : cs_arena_printf(arena, "%.*s%s", (int)(at - title), title, at + strlen(product));
}
