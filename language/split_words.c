#include "language/split_words.h"

#include "language/english/architectures.h"

const char *cs_say_split(const struct cs_language *language, unsigned splits)
{
    if (splits == 0) {
        return nullptr;
    }
    return language->texts[splits == CS_SPLIT_BY_NETWORK ? CS_T_ARCHITECTURES_SPLIT
                           : splits == CS_SPLIT_BY_LINK  ? CS_T_ARCHITECTURES_SPLIT_LINK
                                                         : CS_T_ARCHITECTURES_SPLIT_EITHER];
}
