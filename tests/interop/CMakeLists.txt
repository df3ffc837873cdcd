# Tests against real peers of two generations: "old" is the distribution's Serf, Alertmanager and
# memberlist, and "new" is the latest release of Serf and memberlist, built from Go modules. A test
# whose peer is missing is skipped with the reason.

file(GLOB_RECURSE gopeer_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/gopeer/*)

# Use the distribution's Go compiler and memberlist, regardless of PATH.
set(gopeer ${CMAKE_CURRENT_BINARY_DIR}/gopeer)
set(strictpeer ${CMAKE_CURRENT_BINARY_DIR}/strictpeer)
set(hello_go ${CMAKE_CURRENT_BINARY_DIR}/hello_go)
set(hello_go_source ${PROJECT_SOURCE_DIR}/engine/node/library/examples/hello/hello.go)
set(external_node_go_source ${PROJECT_SOURCE_DIR}/engine/node/library/examples/external_node/external_node.go)
if(EXISTS /usr/bin/go AND EXISTS /usr/share/gocode/src/github.com/hashicorp/memberlist)
  set(go ${CMAKE_COMMAND} -E env --unset=GOROOT --unset=GOTOOLCHAIN --unset=GOENV
    GO111MODULE=off GOPATH=/usr/share/gocode GOFLAGS= GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/gocache
    /usr/bin/go)
  add_custom_command(OUTPUT ${gopeer} ${strictpeer} ${hello_go}
    COMMAND ${go} build -o ${gopeer} .
    COMMAND ${go} build -o ${strictpeer} ./strictpeer
    COMMAND ${go} build -o ${hello_go} ${hello_go_source}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/gopeer
    DEPENDS ${gopeer_sources} ${hello_go_source}
    COMMENT "Building the Go peers" VERBATIM)
  add_custom_target(swimscope_gopeer ALL DEPENDS ${gopeer} ${strictpeer} ${hello_go})
endif()

# If the Go module proxy is unreachable, the command writes a reason file instead of the programs,
# so the next build retries.
set(gopeer_new ${CMAKE_CURRENT_BINARY_DIR}/gopeer_new)
set(serf_new ${CMAKE_CURRENT_BINARY_DIR}/serf_new)
set(external_node_go ${CMAKE_CURRENT_BINARY_DIR}/external_node_go)
set(new_peers ${gopeer_new}=. ${serf_new}=github.com/hashicorp/serf/cmd/serf
  ${external_node_go}=${external_node_go_source})
string(REPLACE ";" "," new_peers "${new_peers}")
add_custom_command(OUTPUT ${gopeer_new} ${serf_new} ${external_node_go}
  COMMAND ${CMAKE_COMMAND} -DPEERS=${new_peers}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/gopeer
  DEPENDS ${gopeer_sources} ${external_node_go_source}
    ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  COMMENT "Building the latest Go peer and Serf" VERBATIM)

# A separate target, because the coexistence stage needs no other new peer.
set(strictpeer_new ${CMAKE_CURRENT_BINARY_DIR}/strictpeer_new)
add_custom_command(OUTPUT ${strictpeer_new}
  COMMAND ${CMAKE_COMMAND} -DPEERS=${strictpeer_new}=./strictpeer
    -P ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/gopeer
  DEPENDS ${gopeer_sources} ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  COMMENT "Building the latest strict peer" VERBATIM)
add_custom_target(swimscope_strictpeer_new DEPENDS ${strictpeer_new})

# The dskit peer (Loki, Mimir, Tempo and Cortex) is a separate Go module with many dependencies.
set(dskitpeer ${CMAKE_CURRENT_BINARY_DIR}/dskitpeer)
file(GLOB dskitpeer_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/dskitpeer/*)
add_custom_command(OUTPUT ${dskitpeer}
  COMMAND ${CMAKE_COMMAND} -DPEERS=${dskitpeer}=.
    -P ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/dskitpeer
  DEPENDS ${dskitpeer_sources} ${CMAKE_CURRENT_SOURCE_DIR}/build_new_peers.cmake
  COMMENT "Building the dskit peer" VERBATIM)
add_custom_target(swimscope_new_peers
  DEPENDS ${gopeer_new} ${serf_new} ${external_node_go} ${dskitpeer})
add_dependencies(swimscope_new_peers swimscope_strictpeer_new)

set(environment "SWIMSCOPE_NODE=$<TARGET_FILE:swimscope-node>;SWIMSCOPE_GOPEER=${gopeer};SWIMSCOPE_GOPEER_NEW=${gopeer_new};SWIMSCOPE_SERF_NEW=${serf_new};SWIMSCOPE_DSKITPEER=${dskitpeer};SWIMSCOPE_HELLO_GO=${hello_go};SWIMSCOPE_EXTERNAL_NODE_GO=${external_node_go};SWIMSCOPE_EXAMPLES=${PROJECT_BINARY_DIR}/tests/library/examples;PYTHONUNBUFFERED=1;PYTHONDONTWRITEBYTECODE=1")
list(APPEND environment
  SWIMSCOPE_STRICTPEER=${strictpeer} SWIMSCOPE_STRICTPEER_NEW=${strictpeer_new})
add_executable(demo_host demo_host/demo_host.cpp)
target_link_libraries(demo_host PRIVATE swimscope_session known_products)
list(APPEND environment SWIMSCOPE_DEMO_HOST=$<TARGET_FILE:demo_host>)
find_package(nlohmann_json 3.9 REQUIRED)
add_executable(capture_host capture_host/capture_host.cpp)
target_link_libraries(capture_host PRIVATE swimscope_session known_products nlohmann_json::nlohmann_json)
list(APPEND environment SWIMSCOPE_CAPTURE_HOST=$<TARGET_FILE:capture_host>)
add_executable(payload_host payload_host/payload_host.cpp)
target_link_libraries(payload_host PRIVATE swimscope_payload)
swimscope_optimize_test_code(standard demo_host capture_host payload_host)
list(APPEND environment SWIMSCOPE_PAYLOAD_HOST=$<TARGET_FILE:payload_host>)
if(TARGET swimscope-node-static)
  list(APPEND environment SWIMSCOPE_NODE_STATIC=$<TARGET_FILE:swimscope-node-static>)
endif()
if(SWIMSCOPE_LIBEDIT_FOUND)
  list(APPEND environment SWIMSCOPE_HAS_LIBEDIT=1)
endif()
if(TARGET swimscope)
  list(APPEND environment SWIMSCOPE_GUI=$<TARGET_FILE:swimscope>)
endif()

# add_case(NAME name TEST unittest_name PLACE place GENERATION generation COST cost
#          [FIXTURE fixture] [LABELS label...] [CONFIGURATION configuration])
# A test without a configuration is in the default suite.
function(add_case)
  cmake_parse_arguments(CASE "" "NAME;TEST;PLACE;GENERATION;COST;FIXTURE;CONFIGURATION" LABELS
    ${ARGN})
  set(suite "")
  if(CASE_CONFIGURATION)
    set(suite CONFIGURATIONS ${CASE_CONFIGURATION})
  endif()
  add_test(NAME ${CASE_NAME} ${suite}
    COMMAND Python3::Interpreter -W error::ResourceWarning -m unittest ${CASE_TEST}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${CASE_NAME} PROPERTIES
    LABELS "realtime;${CASE_LABELS}" TIMEOUT 600 COST ${CASE_COST}
    SKIP_REGULAR_EXPRESSION "case [^\n]*: not run: " FIXTURES_REQUIRED "${CASE_FIXTURE}"
    ENVIRONMENT "${environment};SWIMSCOPE_PLACE=${CASE_PLACE};SWIMSCOPE_GENERATION=${CASE_GENERATION}")
  # On two cores, several clusters of 140 Go nodes do not finish starting.
  if(CASE_TEST MATCHES "^test_large_cluster[.]")
    set_tests_properties(${CASE_NAME} PROPERTIES RESOURCE_LOCK large_cluster)
  endif()
endfunction()

file(GLOB modules CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/test_*.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${modules} support/harness.py)
swimscope_list_python_tests(cases ${CMAKE_CURRENT_SOURCE_DIR}/list_tests.py)
foreach(case ${cases})
  separate_arguments(arguments UNIX_COMMAND ${case})
  add_case(${arguments})
endforeach()

add_test(NAME interop.pkexec CONFIGURATIONS pkexec
  COMMAND unshare --net --mount --pid --fork --kill-child --mount-proc
    ${Python3_EXECUTABLE} -m unittest pkexec_capture
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(interop.pkexec PROPERTIES
  LABELS "pkexec;realtime" TIMEOUT 300 ENVIRONMENT "${environment}")

add_test(NAME interop.soak CONFIGURATIONS full
  COMMAND Python3::Interpreter -m unittest soak
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(interop.soak PROPERTIES
  LABELS "soak;realtime" TIMEOUT 420 RUN_SERIAL TRUE ENVIRONMENT "${environment}")

# The timeout allows for SWIMSCOPE_SOAK_SECONDS=3600.
add_case(NAME interop.soak_service TEST soak_service PLACE hosts GENERATION old COST 200
  LABELS soak CONFIGURATION full)
set_tests_properties(interop.soak_service PROPERTIES TIMEOUT 4000)
