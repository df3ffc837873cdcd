# packaging/static_link inspects the imported targets of every layer.
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ${SWIMSCOPE_PROGRAMS})

find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(Snappy REQUIRED)
find_package(ZLIB REQUIRED)
# Debian 12 has no CMake package for c-ares.
find_package(PkgConfig REQUIRED)
pkg_check_modules(SWIMSCOPE_CARES REQUIRED IMPORTED_TARGET libcares>=1.18)

if(SWIMSCOPE_PROGRAMS)
  # Only protobuf's own package links the Abseil libraries that version 22 and later need. Debian
  # does not ship that package.
  find_package(Protobuf CONFIG QUIET)
  if(NOT Protobuf_FOUND)
    find_package(Protobuf REQUIRED)
  endif()
endif()

# Layers in dependency order. The first group forms the public library. LAYERS in
# tests/lint/rules.py lists what each layer may include.
set(layers platform base wire io swim net library)
if(SWIMSCOPE_PROGRAMS)
  list(APPEND layers json poller app_protocols diagnosis products events capture recording sim lab course logging session
    service options cli)
endif()
foreach(layer ${layers})
  # The fuzz targets use the remaining layers only to parse files, so optimization does not pay off.
  if(SWIMSCOPE_FUZZ AND layer STREQUAL "diagnosis")
    add_compile_options(-O0)
  endif()
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()

# These layers run for every packet and every simulated event.
if(SWIMSCOPE_FAST_CORE)
  foreach(layer base wire io swim)
    target_compile_options(swimscope_${layer} PRIVATE -O2)
  endforeach()
endif()
