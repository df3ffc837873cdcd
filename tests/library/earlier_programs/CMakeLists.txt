# Builds the programs of earlier releases' README, library guide and examples. Never edit or format
# them to make this test pass: users have copied them.
cmake_minimum_required(VERSION 4.4)
project(earlier_programs LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
file(GLOB sources ${PROJECT_SOURCE_DIR}/../../vectors/library_*/*.cpp)
if(NOT sources)
  message(FATAL_ERROR "Cannot find the programs in tests/vectors")
endif()
foreach(source ${sources})
  string(REGEX REPLACE ".*/library_(.+)/(.+)[.]cpp" "\\2_\\1" program ${source})
  add_executable(${program} ${source})
  target_link_libraries(${program} PRIVATE Swimscope::cluster Swimscope::node)
endforeach()

add_library(idioms OBJECT idioms.cpp)
target_link_libraries(idioms PRIVATE Swimscope::cluster)
