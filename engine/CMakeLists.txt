find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)

if(SWIMSCOPE_FAST_ENGINE)
  # As in a release build, with the same false alarm of GCC 12 switched off.
  set(engine_is_optimised ON)
  add_compile_options(-O2 $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>)
endif()

# Floors from the ground up; the first ones are the library. What each may include stands in
# tests/house/rules.py.
set(floors base wire machine swim net cluster)
if(SWIMSCOPE_PROGRAMS)
  list(APPEND floors watch proto dialect diagnosis observe sim session headless)
endif()
foreach(floor ${floors})
  # From here on fuzz targets only read files, and optimising that takes longer than running it.
  if(SWIMSCOPE_FUZZ AND floor STREQUAL "diagnosis")
    add_compile_options(-O0)
  endif()
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${floor}/CMakeLists.txt)
    add_subdirectory(${floor})
  endif()
endforeach()
