# With SWIMSCOPE_FUZZ and Clang, the targets are libFuzzer programs. In every build, fuzz_replay
# runs their seed inputs as ordinary tests.
set(fuzz_targets packet stream node poller fetch_response file recording remote capture pcap
  http_response payload)
set(packet_needs swimscope_wire)
set(stream_needs swimscope_wire)
set(node_needs swimscope_swim)
set(poller_needs swimscope_poller)
set(fetch_response_needs swimscope_events known_products)
set(file_needs swimscope_cli known_products)
set(recording_needs fuzz_front_ends)
set(remote_needs fuzz_front_ends)
set(capture_needs fuzz_front_ends)
set(pcap_needs fuzz_front_ends)
set(http_response_needs swimscope_session)
set(payload_needs swimscope_payload)

add_library(fuzz_front_ends STATIC front_ends.cpp)
target_link_libraries(fuzz_front_ends PUBLIC swimscope_cli known_products)
if(TARGET swimscope_gui_models)
  add_library(fuzz_front_end_models STATIC front_end_models.cpp)
  target_link_libraries(fuzz_front_end_models PRIVATE swimscope_gui_models)
  target_link_libraries(fuzz_front_ends PRIVATE fuzz_front_end_models)
  target_compile_definitions(fuzz_front_ends PRIVATE SWIMSCOPE_HAS_MODELS)
endif()
add_executable(front_ends_test front_ends_test.cpp)
target_link_libraries(front_ends_test PRIVATE fuzz_front_ends GTest::gtest_main)
add_dependencies(unit_tests front_ends_test)
add_test(NAME fuzz.front_ends COMMAND front_ends_test)
set_tests_properties(fuzz.front_ends PROPERTIES LABELS unit TIMEOUT 300)

list(TRANSFORM fuzz_targets APPEND _fuzz.cpp OUTPUT_VARIABLE sources)
add_executable(fuzz_replay ${sources} replay_main.cpp)
swimscope_use_one_unit(fuzz_replay fuzz)
target_link_libraries(fuzz_replay PRIVATE fuzz_front_ends)
target_compile_definitions(fuzz_replay PRIVATE SWIMSCOPE_VECTORS="${CMAKE_SOURCE_DIR}/tests/vectors")
add_dependencies(unit_tests fuzz_replay)
foreach(target ${fuzz_targets})
  # Each corpus contains inputs that reach code that the test vectors do not cover.
  add_test(NAME fuzz.${target}_replay
    COMMAND fuzz_replay ${target} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${target}.hex)
  set_tests_properties(fuzz.${target}_replay PROPERTIES LABELS unit TIMEOUT 300)
endforeach()

if(SWIMSCOPE_FUZZ)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
    message(FATAL_ERROR "SWIMSCOPE_FUZZ needs clang (CMAKE_CXX_COMPILER=clang++-22)")
  endif()
  foreach(target ${fuzz_targets})
    add_executable(${target}_fuzz ${target}_fuzz.cpp)
    target_link_libraries(${target}_fuzz PRIVATE ${${target}_needs})
    target_compile_definitions(${target}_fuzz PRIVATE SWIMSCOPE_LIBFUZZER)
    target_compile_options(${target}_fuzz PRIVATE -fsanitize=fuzzer)
    target_link_options(${target}_fuzz PRIVATE -fsanitize=fuzzer)
  endforeach()
  # Instrument the code under test for coverage. The options propagate to dependent targets.
  foreach(library swimscope_platform swimscope_base swimscope_wire swimscope_swim swimscope_poller
          swimscope_app_protocols swimscope_diagnosis swimscope_recording swimscope_sim swimscope_lab
          swimscope_msgpack swimscope_payload
          swimscope_json swimscope_products swimscope_capture swimscope_session swimscope_cli)
    target_compile_options(${library} PUBLIC -fsanitize=address,fuzzer-no-link)
    target_link_options(${library} PUBLIC -fsanitize=address)
  endforeach()
endif()
