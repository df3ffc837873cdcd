cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)

include(FetchContent)
FetchContent_Declare(swimscope SOURCE_DIR ${CMAKE_CURRENT_SOURCE_DIR}/../../..)
set(CMAKE_UNITY_BUILD ON)
FetchContent_MakeAvailable(swimscope)
set(CMAKE_UNITY_BUILD OFF)
add_executable(consumer ../../../engine/library/examples/hello/hello.cpp)
target_link_libraries(consumer PRIVATE Swimscope::cluster)

# The library must be linkable into a plugin.
add_library(plugin MODULE ${CMAKE_CURRENT_SOURCE_DIR}/../../../engine/library/examples/hello/hello.cpp)
target_link_libraries(plugin PRIVATE Swimscope::cluster)
