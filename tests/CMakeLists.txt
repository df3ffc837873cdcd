find_package(GTest REQUIRED)
include(GoogleTest)

# The bodies of tests are long and run once.
if(SWIMSCOPE_QUICK)
  add_compile_options(-O0 -fstack-reuse=none)
  # A linker keeps the first copy of an inline function, which must be the engine's optimized one.
  # Unlike GNU ld, mold accepts an archive before the objects that need it.
  if(SWIMSCOPE_HAS_MOLD AND CMAKE_BUILD_TYPE STREQUAL Debug)
    string(REPLACE " <OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
    string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
  endif()
endif()
swimscope_add_pch(gtest HEADERS <gmock/gmock.h> <gtest/gtest.h> LINKS GTest::gtest)

# Plain `ctest` runs the default suite. A test with CONFIGURATIONS full also needs `ctest -C full`.
# See docs/internals/testing.md.

set(sans_family "DejaVu Sans")
configure_file(support/fonts.conf.in fonts-dejavu.conf @ONLY)
set(sans_family "Noto Sans")
configure_file(support/fonts.conf.in fonts-noto.conf @ONLY)
configure_file(support/environment.cmake.in environment.cmake @ONLY)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
  ${CMAKE_CURRENT_BINARY_DIR}/environment.cmake)

# Restores the optimization for simulations and other code in which tests spend their time. A
# precompiled header keeps its own level, so this selects a set of the programs.
function(swimscope_optimize_test_code headers)
  swimscope_use_pch(${headers} ${ARGN})
  if(SWIMSCOPE_QUICK)
    set_property(TARGET ${ARGN} APPEND PROPERTY COMPILE_OPTIONS
      $<IF:$<STREQUAL:${headers},qt>,-Og,-O1>)
  endif()
endfunction()

# Builds the tests labeled "unit" and the GUI model tests, without the GUI itself or the real peers.
add_custom_target(unit_tests)

# The GoogleTest suites that use sockets, threads or processes, as LAYER.SUITE. The lint rule
# realtime_labels checks that the list is complete.
set(realtime_suites
  base.PosixQuote base.TextFile
  capture.PcapFifo capture.PcapPipe
  cli.AsyncStream cli.AsyncStreamTo cli.NodeProgram cli.PollProgram cli.TextStyle cli.WriteText
  library.Channel library.Cluster
  net.DriverTest net.Loop net.PortHolder net.ResolverTest net.SharedClock net.SocketsTest
  net.TcpChannelTest net.TcpStreamTest net.UdpChannelTest
  platform.ChildProcess platform.Descriptor platform.File platform.Network platform.Process
  platform.UnixSocket platform.WakeupEvent
  recording.Store
  service.HttpServerTest
  session.AttachedSession session.Commands session.DemoClusterTest session.DemoPlayerTest
  session.FallbackPingResponder
  session.JoinSession session.KeyReloadTest session.LiveDriverTest
  session.LiveSession session.ObserveSession session.ObservingEngine session.RemoteSession
  session.SerfCommands session.SessionTraffic session.StreamFollower)

# Gives the monitor of a test program all products. A linker would omit the member of an archive.
add_library(known_products_object OBJECT support/known_products.cpp)
target_link_libraries(known_products_object PRIVATE swimscope_products)
swimscope_optimize_test_code(standard known_products_object)
add_library(known_products INTERFACE)
target_link_libraries(known_products INTERFACE $<TARGET_OBJECTS:known_products_object> swimscope_products)

# Adds the tests of an engine layer to CTest. Their labels are "unit", the layer, and "realtime" for
# the suites above.
function(discover_layer_tests layer)
  set(patterns ${realtime_suites})
  list(FILTER patterns INCLUDE REGEX "^${layer}[.]")
  # The second pattern matches the instances of a parameterized suite.
  list(TRANSFORM patterns REPLACE "^${layer}[.](.+)" "\\1.*:*/\\1.*")
  list(JOIN patterns ":" realtime)
  set(options TEST_PREFIX "${layer}." DISCOVERY_TIMEOUT 60
    PROPERTIES TIMEOUT 900 LABELS unit LABELS ${layer})
  gtest_discover_tests(${layer}_test TEST_FILTER "*-${realtime}" ${options})
  if(realtime)
    gtest_discover_tests(${layer}_test TEST_FILTER "${realtime}" ${options} LABELS realtime)
  endif()
endfunction()

# One test program per engine layer, from every *_test.cpp in its folder of tests/engine.
foreach(folder ${SWIMSCOPE_LAYER_FOLDERS})
  cmake_path(GET folder FILENAME layer)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/engine/${folder}/*_test.cpp)
  if(sources)
    add_executable(${layer}_test ${sources})
    target_link_libraries(${layer}_test PRIVATE swimscope_${layer} GTest::gtest_main)
    swimscope_use_one_unit(${layer}_test ${layer})
    swimscope_use_pch(gtest ${layer}_test)
    target_compile_definitions(${layer}_test PRIVATE
      SWIMSCOPE_VECTORS="${CMAKE_CURRENT_SOURCE_DIR}/vectors"
      SWIMSCOPE_DEMOS="${CMAKE_SOURCE_DIR}/resources/demos")
    add_dependencies(unit_tests ${layer}_test)
    discover_layer_tests(${layer})
  endif()
endforeach()

foreach(layer poller diagnosis products events filter capture recording session service cli)
  target_link_libraries(${layer}_test PRIVATE known_products)
endforeach()
target_link_libraries(payload_test PRIVATE swimscope_app_protocols)
target_link_libraries(products_test PRIVATE swimscope_events)
# These tests run against simulated clusters.
target_link_libraries(poller_test PRIVATE swimscope_events swimscope_sim)
foreach(test diagnosis_test recording_test session_test)
  target_link_libraries(${test} PRIVATE swimscope_session swimscope_sim)
endforeach()
# The store tests inspect and damage files with plain SQL.
find_package(SQLite3 REQUIRED)
target_link_libraries(recording_test PRIVATE SQLite3::SQLite3)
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
  --script ${CMAKE_SOURCE_DIR}/resources/demos/09-leave.demo)
set_tests_properties(cli.simulate_script PROPERTIES LABELS "unit;cli" TIMEOUT 900)

find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)

# Runs a Python script that lists tests, and sets `result` to the lines that it prints.
function(swimscope_list_python_tests result script)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  execute_process(COMMAND ${Python3_EXECUTABLE} -B ${script} ${ARGN}
    OUTPUT_VARIABLE output OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" lines "${output}")
  set(${result} ${lines} PARENT_SCOPE)
endfunction()

set(suites library fuzz interop studies bench)
if(SWIMSCOPE_GUI)
  list(APPEND suites gui packaging)
endif()
foreach(suite ${suites})
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${suite}/CMakeLists.txt)
    add_subdirectory(${suite})
  endif()
endforeach()
