# A project that gets clustersim as docs/installation.md says.
cmake_minimum_required(VERSION 4.4)
project(failover-tests LANGUAGES C)
include(FetchContent)
FetchContent_Declare(clustersim GIT_REPOSITORY ${CLUSTERSIM} GIT_TAG HEAD)
FetchContent_MakeAvailable(clustersim)
add_custom_target(failover-tests ALL COMMAND clustersim test scenarios/nodes --quiet)
