# Tests against real peers of two generations: "old" is the distribution's Serf, Alertmanager and
# memberlist, and "new" is the latest release of Serf and memberlist, built from Go modules. Each
# Python test method becomes one CTest test per generation. A test runs on loopback or on "hosts"
# (network namespaces). If it supports both, it uses hosts for the old generation and loopback for
# the new one. A test whose peer is missing is skipped with the reason, or fails if the environment
# variable SWIMSCOPE_ALL_PEERS is set.

# The tests of the default suite. They run on loopback with the distribution's peers, so they need
# neither root nor a download. All other tests have the label "full".
set(default_tests
  serf.joins_a_peer serf.accepts_a_join serf.tag_changes_are_seen_both_ways
  serf.user_events_go_both_ways serf.a_killed_agent_is_suspected_then_dead
  serf_keys.a_key_of_32_bytes serf_keys.observed_gossip_never_shows_a_key
  logging.keys_and_payloads_are_never_logged
  go.joins_a_peer go.accepts_a_join go.metadata_changes_are_seen_both_ways
  go_messages.receives_udp_messages go_messages.sends_udp_messages go_messages.receives_tcp_messages
  go_messages.sends_tcp_messages go_messages.encrypted_messages_both_ways go_messages.exact_payload
  alertmanager.joins_and_appears_in_the_status alertmanager.silences_arrive_as_messages
  poll.reads_alertmanager_silences doctor.nothing_listens
  service.check_validates_the_configuration service.a_port_in_use_is_an_error
  service.alert_rules_pass_their_unit_tests service.alert_rules_name_only_existing_causes
  service.reports_a_dead_node_with_a_hostile_name service.reload_changes_only_what_differs
  service.reload_reads_a_changed_key_file service.a_failed_session_is_retried
  service.malformed_requests_get_an_error service.slow_clients_cannot_block_a_scrape
  demo.the_python_example_joins_and_detects_a_killed_node
  fd_limits.a_node_starts_or_reports_the_limit fd_limits.a_poll_succeeds_or_reports_the_limit)

find_program(SWIMSCOPE_PYTHON NAMES python3 HINTS /usr/bin REQUIRED)
file(GLOB gopeer_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/gopeer/*)

# Use the distribution's Go compiler and memberlist, regardless of PATH.
set(gopeer ${CMAKE_CURRENT_BINARY_DIR}/gopeer)
set(hello_go ${CMAKE_CURRENT_BINARY_DIR}/hello_go)
set(hello_go_source ${PROJECT_SOURCE_DIR}/engine/examples/hello/hello.go)
set(external_node_go_source ${PROJECT_SOURCE_DIR}/engine/examples/external_node/external_node.go)
if(EXISTS /usr/bin/go AND EXISTS /usr/share/gocode/src/github.com/hashicorp/memberlist)
  set(go ${CMAKE_COMMAND} -E env --unset=GOROOT --unset=GOTOOLCHAIN --unset=GOENV
    GO111MODULE=off GOPATH=/usr/share/gocode GOFLAGS= GOCACHE=${CMAKE_CURRENT_BINARY_DIR}/gocache
    /usr/bin/go)
  add_custom_command(OUTPUT ${gopeer} ${hello_go}
    COMMAND ${go} build -o ${gopeer} .
    COMMAND ${go} build -o ${hello_go} ${hello_go_source}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/gopeer
    DEPENDS ${gopeer_sources} ${hello_go_source}
    COMMENT "Building the Go peers" VERBATIM)
  add_custom_target(swimscope_gopeer ALL DEPENDS ${gopeer} ${hello_go})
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

set(environment "SWIMSCOPE_NODE=$<TARGET_FILE:swimscope-node>;SWIMSCOPE_GOPEER=${gopeer};SWIMSCOPE_GOPEER_NEW=${gopeer_new};SWIMSCOPE_SERF_NEW=${serf_new};SWIMSCOPE_DSKITPEER=${dskitpeer};SWIMSCOPE_HELLO_GO=${hello_go};SWIMSCOPE_EXTERNAL_NODE_GO=${external_node_go};SWIMSCOPE_EXAMPLES=${PROJECT_BINARY_DIR}/tests/library/examples;PYTHONUNBUFFERED=1;PYTHONDONTWRITEBYTECODE=1")
add_executable(demo_host demo_host/demo_host.cpp)
target_link_libraries(demo_host PRIVATE swimscope_session)
list(APPEND environment SWIMSCOPE_DEMO_HOST=$<TARGET_FILE:demo_host>)
if(TARGET swimscope-node-static)
  list(APPEND environment SWIMSCOPE_NODE_STATIC=$<TARGET_FILE:swimscope-node-static>)
endif()
if(TARGET swimscope)
  list(APPEND environment SWIMSCOPE_GUI=$<TARGET_FILE:swimscope>)
endif()

function(add_case name test place generation cost labels)
  add_test(NAME ${name}
    COMMAND ${SWIMSCOPE_PYTHON} -W error::ResourceWarning -m unittest ${test}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES
    LABELS "${labels}" TIMEOUT 600 COST ${cost} SKIP_REGULAR_EXPRESSION "case [^\n]*: not run: "
    FIXTURES_REQUIRED "${needs}"
    ENVIRONMENT "${environment};SWIMSCOPE_PLACE=${place};SWIMSCOPE_GENERATION=${generation}")
endfunction()

# Adds the tests of a Python module. Comment lines in the module select the environments ("# runs:
# loopback hosts new"), a fixture ("# needs:"), and a CTest cost that starts long tests first ("#
# cost:").
function(add_module path)
  get_filename_component(module ${path} NAME_WE)
  string(REPLACE "test_" "" area ${module})
  set(runs loopback hosts)
  set(cost 0)
  set(needs "")
  file(STRINGS ${path} lines REGEX "^class |^    def test_|^# runs: |^# cost: |^# needs: ")
  foreach(line ${lines})
    if(line MATCHES "^# runs: (.*)")
      string(REPLACE " " ";" runs "${CMAKE_MATCH_1}")
    elseif(line MATCHES "^# needs: (.*)")
      set(needs ${CMAKE_MATCH_1})
    elseif(line MATCHES "^# cost: (.*)")
      set(cost ${CMAKE_MATCH_1})
    elseif(line MATCHES "^class ([A-Za-z0-9]+)")
      set(class ${CMAKE_MATCH_1})
    elseif(line MATCHES "def test_([a-z0-9_]+)")
      set(case ${CMAKE_MATCH_1})
      set(test ${module}.${class}.test_${case})
      set(place loopback)
      if("hosts" IN_LIST runs)
        set(place hosts)
      endif()
      if("${area}.${case}" IN_LIST default_tests)
        add_case(interop.default.${area}.${case} ${test} loopback old ${cost} interop)
      endif()
      if(place STREQUAL hosts OR NOT "${area}.${case}" IN_LIST default_tests)
        add_case(interop.${area}.${case} ${test} ${place} old ${cost} "interop;full")
      endif()
      if("new" IN_LIST runs)
        if("loopback" IN_LIST runs)
          set(place loopback)
        endif()
        add_case(interop.new.${area}.${case} ${test} ${place} new ${cost} "interop;full")
      endif()
    endif()
  endforeach()
endfunction()

if(TARGET swimscope-node)
  file(GLOB modules CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/test_*.py)
  foreach(path ${modules})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${path})
    add_module(${path})
  endforeach()
  foreach(name ${default_tests})
    if(NOT TEST interop.default.${name})
      message(FATAL_ERROR "Invalid entry in default_tests: there is no test ${name}")
    endif()
  endforeach()

  add_test(NAME interop.soak
    COMMAND ${SWIMSCOPE_PYTHON} -m unittest soak
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(interop.soak PROPERTIES
    LABELS "soak;full" TIMEOUT 420 RUN_SERIAL TRUE ENVIRONMENT "${environment}")

  # The timeout allows for SWIMSCOPE_SOAK_SECONDS=3600.
  set(needs "")
  add_case(interop.soak_service soak_service hosts old 200 "soak;full")
  set_tests_properties(interop.soak_service PROPERTIES TIMEOUT 4000)
endif()
