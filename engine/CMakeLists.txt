find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)

if(SWIMSCOPE_FAST_ENGINE)
  # As in a release build, with the same false alarm of GCC 12 switched off.
  set(engine_is_optimized ON)
  add_compile_options(-O2 $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>)
endif()

# Floors from the ground up; the first ones are the library. What each may include stands in
# tests/lint/rules.py.
set(layers base wire machine swim net cluster)
if(SWIMSCOPE_PROGRAMS)
  list(APPEND layers watch proto dialect diagnosis observe sim session headless)
endif()
foreach(layer ${layers})
  # From here on fuzz targets only read files, and optimising that takes longer than running it.
  if(SWIMSCOPE_FUZZ AND layer STREQUAL "diagnosis")
    add_compile_options(-O0)
  endif()
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()
