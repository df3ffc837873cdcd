# With SWIMSCOPE_FUZZ and Clang, the targets are libFuzzer programs. Otherwise they are linked with
# a small main() that replays the seed inputs as ordinary tests.
set(fuzz_targets packet stream node poller fetch_response file recording remote capture pcap
  http_response)
set(packet_needs swimscope_wire)
set(stream_needs swimscope_wire)
set(node_needs swimscope_swim)
set(poller_needs swimscope_poller)
set(fetch_response_needs swimscope_events)
set(file_needs swimscope_lab swimscope_session)
set(recording_needs fuzz_front_ends)
set(remote_needs fuzz_front_ends)
set(capture_needs fuzz_front_ends)
set(pcap_needs fuzz_front_ends)
set(http_response_needs swimscope_session)
set(replay_main ${CMAKE_CURRENT_SOURCE_DIR}/replay_main.cpp)

add_library(fuzz_front_ends STATIC front_ends.cpp)
target_link_libraries(fuzz_front_ends PUBLIC swimscope_cli)
if(TARGET swimscope_gui_bridge)
  add_library(fuzz_front_end_models STATIC front_end_models.cpp)
  target_link_libraries(fuzz_front_end_models PRIVATE swimscope_gui_bridge)
  target_link_libraries(fuzz_front_ends PRIVATE fuzz_front_end_models)
  target_compile_definitions(fuzz_front_ends PRIVATE SWIMSCOPE_HAS_MODELS)
endif()
add_executable(front_ends_test front_ends_test.cpp)
target_link_libraries(front_ends_test PRIVATE fuzz_front_ends GTest::gtest_main)
add_dependencies(unit_tests front_ends_test)
add_test(NAME fuzz.front_ends COMMAND front_ends_test)
set_tests_properties(fuzz.front_ends PROPERTIES LABELS unit TIMEOUT 300)

foreach(target ${fuzz_targets})
  add_executable(${target}_replay ${target}_fuzz.cpp ${replay_main})
  target_link_libraries(${target}_replay PRIVATE ${${target}_needs})
  target_compile_definitions(${target}_replay PRIVATE
    SWIMSCOPE_VECTORS="${CMAKE_SOURCE_DIR}/tests/vectors")
  # Each corpus contains inputs that reach code that the test vectors do not cover.
  add_dependencies(unit_tests ${target}_replay)
  add_test(NAME fuzz.${target}_replay
    COMMAND ${target}_replay ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${target}.hex)
  set_tests_properties(fuzz.${target}_replay PROPERTIES LABELS unit TIMEOUT 300)
endforeach()

if(SWIMSCOPE_FUZZ)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
    message(FATAL_ERROR "SWIMSCOPE_FUZZ needs clang (CMAKE_CXX_COMPILER=clang++)")
  endif()
  foreach(target ${fuzz_targets})
    add_executable(${target}_fuzz ${target}_fuzz.cpp)
    target_link_libraries(${target}_fuzz PRIVATE ${${target}_needs})
    target_compile_options(${target}_fuzz PRIVATE -fsanitize=fuzzer)
    target_link_options(${target}_fuzz PRIVATE -fsanitize=fuzzer)
  endforeach()
  # Instrument the code under test for coverage. The options propagate to dependent targets.
  foreach(library swimscope_platform swimscope_base swimscope_wire swimscope_swim swimscope_poller
          swimscope_app_protocols swimscope_diagnosis swimscope_recording swimscope_sim swimscope_lab
          swimscope_json swimscope_products swimscope_capture swimscope_session swimscope_cli)
    target_compile_options(${library} PUBLIC -fsanitize=address,fuzzer-no-link)
    target_link_options(${library} PUBLIC -fsanitize=address)
  endforeach()
endif()
