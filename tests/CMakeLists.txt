find_package(GTest REQUIRED)
include(GoogleTest)

# Tests with the label "full" run only in `packaging/test --full`. See docs/internals/testing.md.

set(sans_family "DejaVu Sans")
configure_file(support/fonts.conf.in fonts-dejavu.conf @ONLY)
set(sans_family "Noto Sans")
configure_file(support/fonts.conf.in fonts-noto.conf @ONLY)
configure_file(support/environment.cmake.in environment.cmake @ONLY)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
  ${CMAKE_CURRENT_BINARY_DIR}/environment.cmake)

# Builds the tests labeled "unit" and the GUI model tests, without the GUI itself or the real peers.
add_custom_target(unit_tests)

# One test program per engine layer, from every *_test.cpp below tests/engine/<layer>.
foreach(layer platform base json wire io swim poller apps diagnosis products events capture net cluster
        sim lab logging recording session service cli)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/engine/${layer}/*_test.cpp)
  if(sources AND TARGET swimscope_${layer})
    add_executable(${layer}_test ${sources})
    target_link_libraries(${layer}_test PRIVATE swimscope_${layer} GTest::gtest_main)
    set_target_properties(${layer}_test PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    if(SWIMSCOPE_PCH)
      target_precompile_headers(${layer}_test PRIVATE <gtest/gtest.h>)
    endif()
    target_compile_definitions(${layer}_test PRIVATE
      SWIMSCOPE_VECTORS="${CMAKE_CURRENT_SOURCE_DIR}/vectors"
      SWIMSCOPE_DEMOS="${CMAKE_SOURCE_DIR}/resources/demos")
    if(TARGET swimscope_test_support)
      target_link_libraries(${layer}_test PRIVATE swimscope_test_support)
    endif()
    add_dependencies(unit_tests ${layer}_test)
    gtest_discover_tests(${layer}_test TEST_PREFIX "${layer}." DISCOVERY_TIMEOUT 60
      PROPERTIES LABELS unit TIMEOUT 900)
  endif()
endforeach()

target_link_libraries(products_test PRIVATE swimscope_events)
# These tests run against simulated clusters.
target_link_libraries(poller_test PRIVATE swimscope_sim)
foreach(test diagnosis_test recording_test session_test)
  target_link_libraries(${test} PRIVATE swimscope_session swimscope_sim)
endforeach()
# The store tests inspect and damage files with plain SQL.
find_package(SQLite3 REQUIRED)
target_link_libraries(recording_test PRIVATE SQLite::SQLite3)
target_compile_definitions(recording_test PRIVATE
  SWIMSCOPE_INCIDENTS="${CMAKE_CURRENT_SOURCE_DIR}/incidents")

add_dependencies(unit_tests swimscope-node)
# Remote sessions run this program.
foreach(test session_test cli_test)
  add_dependencies(${test} swimscope-node)
  target_compile_definitions(${test} PRIVATE SWIMSCOPE_NODE="$<TARGET_FILE:swimscope-node>")
endforeach()

# tests/studies runs every demo. This test covers the CLI's script option.
add_test(NAME cli.simulate_script COMMAND swimscope-node simulate
  --script ${CMAKE_SOURCE_DIR}/resources/demos/08-leave.demo)
set_tests_properties(cli.simulate_script PROPERTIES LABELS unit TIMEOUT 900)

find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

set(suites lint library fuzz interop studies bench)
if(SWIMSCOPE_GUI)
  list(APPEND suites gui packaging)
endif()
foreach(suite ${suites})
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${suite}/CMakeLists.txt)
    add_subdirectory(${suite})
  endif()
endforeach()
