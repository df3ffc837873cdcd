# One program per *_bench.cpp, linked against the simulator and the layers below it.
if(SWIMSCOPE_BENCH)
  find_package(benchmark REQUIRED)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_bench.cpp)
  foreach(source ${sources})
    get_filename_component(name ${source} NAME_WE)
    if(name STREQUAL "node_table_bench" AND NOT TARGET swimscope_gui_models)
      continue()
    endif()
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE swimscope_studies benchmark::benchmark_main)
    if(name STREQUAL "node_table_bench")
      target_link_libraries(${name} PRIVATE swimscope_gui_models)
    endif()
  endforeach()
endif()

# The node that beside_go.py compares with Go memberlist.
if(SWIMSCOPE_BENCH)
  add_executable(silent silent/silent.cpp)
  target_link_libraries(silent PRIVATE swimscope_build_flags swimscope_library)
endif()

# The input of replay_cost.py.
if(SWIMSCOPE_BENCH)
  add_executable(write_capture capture/write_capture.cpp)
  target_link_libraries(write_capture PRIVATE swimscope_build_flags swimscope_wire)
endif()

if(SWIMSCOPE_BENCH AND TARGET swimscope_gui_pages)
  add_executable(timeline_bench timeline/timeline_bench.cpp)
  target_link_libraries(timeline_bench PRIVATE swimscope_build_flags swimscope_gui_pages)
endif()

if(SWIMSCOPE_BENCH AND TARGET swimscope_gui_app)
  add_executable(window_bench window/window_bench.cpp)
  target_link_libraries(window_bench PRIVATE swimscope_build_flags swimscope_gui_app gui_test_support)
endif()
