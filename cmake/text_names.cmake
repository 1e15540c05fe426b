# Writes a header with the names of each table of texts: language/english/lead.h for lead.def.
#   TABLES  the .def files       OUT  the folder of the headers
# A header is replaced only if it differs, so new words for a text recompile only language.c.
cmake_minimum_required(VERSION 4.4)
set(ROOM 256)  # numbers for each table, so that a new text renumbers no other table

set(first 1)  # 0 is CS_TEXT_UNSET
set(includes "")
set(tables "")
foreach(table IN LISTS TABLES)
  cmake_path(GET table STEM name)
  file(READ ${table} lines)
  string(REGEX MATCHALL "\n(TEXT|FAILED)\\([A-Za-z0-9_]+" texts "${lines}")
  list(TRANSFORM texts REPLACE "\nTEXT\\(" "")
  list(TRANSFORM texts REPLACE "\nFAILED\\(" "FAILED_")
  list(LENGTH texts count)
  if(count GREATER ROOM)
    message(FATAL_ERROR "${table} has ${count} texts, but a table can hold ${ROOM}. Split it by subject.")
  endif()
  set(number ${first})
  set(header "/* Generated from language/english/${name}.def. */\n#include \"language/language.h\"\n")
  foreach(text IN LISTS texts)
    string(APPEND header "#define CS_T_${text} ((enum cs_fixed_text)${number})\n")
    math(EXPR number "${number} + 1")
  endforeach()
  file(CONFIGURE OUTPUT ${OUT}/${name}.h CONTENT "${header}")
  string(APPEND includes "#include \"language/english/${name}.h\"\n")
  string(APPEND tables "#include \"language/english/${name}.def\"\n")
  math(EXPR first "${first} + ${ROOM}")
endforeach()
file(CONFIGURE OUTPUT ${OUT}/all.h CONTENT "${includes}")
file(CONFIGURE OUTPUT ${OUT}/all.def CONTENT "${tables}")
file(CONFIGURE OUTPUT ${OUT}/numbers.h CONTENT "#define CS_TEXT_NUMBERS ${first}\n")
