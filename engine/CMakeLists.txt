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
  pkg_check_modules(SWIMSCOPE_ZSTD REQUIRED IMPORTED_TARGET libzstd)
endif()

# Layers in dependency order. The first group forms the public library. DEPENDENCIES in
# tests/lint/rules.py lists what each layer may include.
set(folders common/platform common/base common/msgpack common/io common/net node/wire node/swim
  node/library)
if(SWIMSCOPE_PROGRAMS)
  list(APPEND folders common/json payload monitor/poller node/app_protocols monitor/diagnosis products
    monitor/events monitor/filter monitor/capture monitor/recording simulator/sim simulator/lab
    simulator/course common/logging monitor/session programs/service programs/options programs/cli)
endif()
foreach(folder ${folders})
  # The fuzz targets use the remaining layers only to parse files, so optimization does not pay off.
  if(SWIMSCOPE_FUZZ AND folder STREQUAL monitor/diagnosis)
    add_compile_options(-O0)
  endif()
  add_subdirectory(${folder})
endforeach()
set(SWIMSCOPE_LAYER_FOLDERS ${folders} PARENT_SCOPE)
