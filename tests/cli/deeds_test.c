#include <criterion/criterion.h>

#include "language/language.h"
#include "models/design/design.h"

/* Whoever adds a verb says in every language what it does, whatever details a trace gives. */
Test(deeds, every_verb_has_words)
{
    const struct cs_hole what = {"what", "N1"};
    for (size_t i = 0; cs_languages[i] != nullptr; i++) {
        for (size_t verb = 0; verb < CS_VERBS; verb++) {
            cr_expect(cs_language_action_text(cs_languages[i], cs_verbs[verb].name, &what, 1) !=
                          nullptr,
                      "%s: %s", cs_languages[i]->code, cs_verbs[verb].name);
        }
    }
}
