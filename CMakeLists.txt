cmake_minimum_required(VERSION 4.4)
set(CMAKE_C_FLAGS_RELEASE "-O2" CACHE STRING "Flags of a release; CS_ASSERT stays on in every build")
project(clustersim VERSION 2.1.0 LANGUAGES C)
# A project that adds this one with FetchContent gets the program, and keeps its own settings.
string(COMPARE EQUAL "${CMAKE_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}" CS_ALONE)
if(NOT CMAKE_BUILD_TYPE AND CS_ALONE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug or Release" FORCE)
elseif(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
option(CS_SANITIZE "Find memory errors and undefined behaviour at run time" OFF)
option(CS_TESTS "Build the tests" ${CS_ALONE})
option(CS_BENCH "Build the benchmarks" OFF)
option(CS_LTO "Optimise the simulation as one; without it, a build takes half the time" ON)
option(CS_MPI "Build what runs campaigns under mpirun, where Open MPI is there" ON)
option(CS_FUZZ "Build the fuzz targets (clang)" OFF)
set(CS_MUTANTS "" CACHE PATH "Models that tests/mutation/mutants.pl made, in place of the models")

# --- The architecture: which layer may see which. Checked on every build. -------------------------
# A layer is a folder with all below it. A single header may be named where a whole layer is too much.
set(REPORTS reports/story reports/document reports/run reports/pictures
            reports/formats/pdf reports/formats reports/campaigns reports/review reports/suite reports/weak_points
            reports/acceptance reports/assessment reports/failover reports/incident reports/drill)
set(LAYERS sim/base sim/zip vocabulary sim/trace sim/kernel models scenarios campaign oracle outcome
           import language ${REPORTS} study cli/mpi cli)
set(SEES_sim/base    "")
set(SEES_sim/zip     sim/base)
set(SEES_vocabulary  sim/base)
set(SEES_sim/trace   sim/base vocabulary/failure_types.h)
set(SEES_sim/kernel  sim/base sim/trace)
set(SEES_models      sim/base vocabulary sim/trace sim/kernel)
set(SEES_scenarios   sim/base vocabulary sim/trace sim/kernel models import/recorders/result.h)
set(SEES_campaign    sim/base vocabulary sim/trace sim/kernel models)
# Names only: what parts and verbs do, the oracle knows by itself.
set(SEES_oracle      sim/base sim/trace vocabulary/parts.h vocabulary/verbs.h vocabulary/failure_types.h)
set(SEES_import      sim/base sim/zip vocabulary sim/trace
                     models/design/props.def)  # what a design can hold
# What a run did to users, as data.
set(SEES_outcome     sim/base vocabulary sim/trace oracle/verdict.h)
# The words of all results.
set(SEES_language    ${SEES_outcome} outcome)
# A report: first what is said, then what it looks like. Each of these sees those before it.
set(SEES_reports/story    ${SEES_language} language)
set(SEES_reports/document ${SEES_reports/story} reports/story)
set(SEES_reports/run      ${SEES_reports/document} reports/document study/advice/result.h)
set(SEES_reports/pictures ${SEES_reports/run} reports/run)
set(SEES_reports/formats/pdf sim/base)
set(SEES_reports/formats  ${SEES_reports/pictures} reports/pictures reports/formats/pdf/pdf.h
                          sim/zip)
# The plain data of an incident on a real cluster.
set(INCIDENT import/evidence.h import/incident.h import/durations.h import/course.h import/milestones.def)
# What has reports: years, design reviews, test suites, weak points, test plans, incidents and drills.
# None sees another.
set(SEES_reports/campaigns ${SEES_reports/formats} reports/formats campaign/result.h campaign/verdicts.h
                           campaign/cases.h campaign/choice.h
                           study/evaluation/result.h study/architectures/result.h)
set(SEES_reports/review   ${SEES_reports/formats} reports/formats)
set(SEES_reports/suite    ${SEES_reports/formats} reports/formats)
set(SEES_reports/weak_points ${SEES_reports/formats} reports/formats study/weak_points/result.h
                            campaign/result.h)
set(SEES_reports/acceptance ${SEES_reports/formats} reports/formats study/acceptance/result.h)
set(SEES_reports/incident ${SEES_reports/formats} reports/formats import/messages.h
                          import/design/result.h ${INCIDENT} study/replay/result.h)
set(SEES_reports/drill    ${SEES_reports/formats} reports/formats study/drill/result.h
                          oracle/polled/verdict.h)
# An assessment is made of their parts.
set(SEES_reports/assessment ${SEES_reports/formats} reports/formats reports/campaigns reports/review
                            reports/weak_points reports/acceptance campaign/result.h campaign/verdicts.h
                            campaign/cases.h campaign/choice.h reports/suite/suite.h
                            study/weak_points/result.h study/acceptance/result.h study/search/result.h
                            study/evaluation/result.h study/evaluation/needs.h study/architectures/result.h
                            study/suite/result.h)
# The failover test report is about a suite, and has the plan of an assessment.
set(SEES_reports/failover ${SEES_reports/assessment} reports/assessment)
# Many variants of one design: takes values and returns values.
set(SEES_study       sim/base vocabulary sim/trace sim/kernel models scenarios campaign oracle
                     outcome language ${INCIDENT})
# Its own layers form one library. Each sees those before it, and these headers of later ones.
set(STUDY study study/faults study/evaluation study/years study/weak_points study/advice
          study/acceptance study/suite study/architectures/build study/search study/architectures
          study/assess study/replay study/drill)
set(AHEAD_study             study/weak_points/result.h)
set(AHEAD_study/evaluation  study/weak_points/result.h study/weak_points/weak_points.h study/years/years.h)
set(AHEAD_study/years       study/advice/prices.h study/search/result.h)
set(AHEAD_study/weak_points study/advice/result.h study/advice/trials.h)
set(AHEAD_study/advice      study/search/purchases.h study/suite/tests.h)
set(AHEAD_study/acceptance  study/search/result.h study/suite/tests.h)
set(AHEAD_study/architectures/build study/architectures/result.h)
set(SEES_cli/mpi     sim/base)
set(SEES_cli         sim/base vocabulary sim/trace sim/kernel models scenarios campaign oracle ${REPORTS}
                     outcome import language study cli/mpi/module.h)
# --- And which layer may use which package. -------------------------------------------------------
set(USES_sim/zip     minizip)
set(USES_scenarios   cjson uv)
set(USES_import      cjson expat)
set(USES_reports/formats/pdf cairo librsvg pango)
set(USES_reports/formats expat)
set(USES_cli/mpi     mpi uv)
set(USES_cli         cjson uv)
# Loaded when it is needed, so that no other command waits for its packages: others see its headers
# and are not linked with it.
set(MODULES reports/formats/pdf cli/mpi)
set(PACKAGES cairo cjson criterion expat librsvg minizip mpi pango uv)  # first word between < and >

include(cmake/platform.cmake)  # the libraries and compiler options of Linux, Windows and browsers
include(cmake/layers.cmake)    # a library for each layer of the table
include(cmake/program.cmake)
include(cmake/install.cmake)   # installation and the Debian package
enable_testing()
if(CS_TESTS OR CS_FUZZ OR CS_MUTANTS)
  add_subdirectory(tests)
endif()
if(CS_BENCH)
  add_subdirectory(bench)
endif()
