# One program per *_bench.cpp, linked against the simulator and the layers below it.
if(SWIMSCOPE_BENCH)
  find_package(benchmark REQUIRED)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_bench.cpp)
  foreach(source ${sources})
    get_filename_component(name ${source} NAME_WE)
    if(name STREQUAL "node_table_bench" AND NOT TARGET swimscope_models)
      continue()
    endif()
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE swimscope_studies benchmark::benchmark_main)
    if(name STREQUAL "node_table_bench")
      target_link_libraries(${name} PRIVATE swimscope_models)
    endif()
  endforeach()
endif()

# The node that beside_go.py compares with Go memberlist.
if(SWIMSCOPE_BENCH)
  add_executable(silent silent/silent.cpp)
  target_link_libraries(silent PRIVATE swimscope_options swimscope_cluster)
endif()

# Lab performance measurements, which run the lab's widgets on a real session.
if(SWIMSCOPE_BENCH AND TARGET swimscope_lab)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/lab/*.cpp)
  add_executable(lab_bench ${sources})
  target_link_libraries(lab_bench PRIVATE swimscope_options swimscope_lab swimscope_bridge
    swimscope_session)
endif()

if(SWIMSCOPE_BENCH AND TARGET swimscope_pages)
  add_executable(overview_bench overview/overview_bench.cpp)
  target_link_libraries(overview_bench PRIVATE swimscope_options swimscope_pages)
endif()

if(SWIMSCOPE_BENCH AND TARGET swimscope_app)
  add_executable(window_bench window/window_bench.cpp)
  target_link_libraries(window_bench PRIVATE swimscope_options swimscope_app)
endif()
