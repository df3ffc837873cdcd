# With SWIMSCOPE_PCH, each set of third-party headers is parsed once for all targets. A set has no
# header of the project, so that an edit never invalidates it.

if(SWIMSCOPE_PCH)
  # A precompiled header needs the code model of its users, and the library and Qt need this one.
  add_compile_options(-fPIC -fno-semantic-interposition)
endif()

# swimscope_add_pch(NAME [HEADERS header...] [LINKS target...])
# Defines a set, which also has the standard library.
function(swimscope_add_pch name)
  if(NOT SWIMSCOPE_PCH)
    return()
  endif()
  cmake_parse_arguments(SET "" "" "HEADERS;LINKS" ${ARGN})
  set(target swimscope_${name}_headers)
  file(CONFIGURE OUTPUT ${target}.cpp CONTENT "")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${target}.cpp)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF AUTOMOC OFF AUTORCC OFF)
  target_link_libraries(${target} PRIVATE swimscope_build_flags ${SET_LINKS})
  target_precompile_headers(${target} PRIVATE <algorithm> <array> <charconv> <chrono> <cmath>
    <condition_variable> <coroutine> <deque> <expected> <filesystem> <fstream> <functional> <future>
    <list> <map> <memory> <mutex> <numeric> <optional> <ranges> <set> <span> <sstream> <string>
    <thread> <unordered_map> <unordered_set> <variant> <vector> ${SET_HEADERS})
endfunction()

# swimscope_use_pch(NAME target...)
# Makes the targets use this set instead of an earlier one. They must link the libraries of the set.
function(swimscope_use_pch name)
  if(SWIMSCOPE_PCH)
    set_target_properties(${ARGN} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM swimscope_${name}_headers)
  endif()
endfunction()

swimscope_add_pch(standard)
