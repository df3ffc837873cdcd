cmake_minimum_required(VERSION 3.25)
project(Swimscope VERSION 0.1.0 LANGUAGES CXX)

# Inside another project this is a library (packaging/library), and nothing else is built.
option(SWIMSCOPE_PROGRAMS "Build more than the library" ${PROJECT_IS_TOP_LEVEL})
option(SWIMSCOPE_GUI "Build the desktop window (needs Qt 6)" ${SWIMSCOPE_PROGRAMS})
option(SWIMSCOPE_TESTS "Build the tests" ${SWIMSCOPE_PROGRAMS})
option(SWIMSCOPE_BENCH "Build the Google Benchmark programs" OFF)
option(SWIMSCOPE_FAST_ENGINE "Optimise the engine in a debug build too, for tests that simulate much" OFF)
option(SWIMSCOPE_WERROR "Treat compiler warnings as errors (for developers and CI)" OFF)
option(SWIMSCOPE_FUZZ "Build the libFuzzer targets with fuzzing instrumentation (clang)" OFF)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_program(SWIMSCOPE_CCACHE ccache)
if(SWIMSCOPE_CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${SWIMSCOPE_CCACHE})
endif()

add_library(swimscope_options INTERFACE)
target_compile_options(swimscope_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow
  -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough $<$<BOOL:${SWIMSCOPE_WERROR}>:-Werror>)
# GCC 12 sees overlapping copies in any optimised "text" + std::string (GCC bug 105651).
target_compile_options(swimscope_options INTERFACE
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<NOT:$<CONFIG:Debug>>>:-Wno-restrict>)
# In a unity build (the presets' default) a source is an included file, about whose local types this warns.
target_compile_options(swimscope_options INTERFACE
  $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
# GCC spends a tenth of its time collecting its own garbage; up to 1 GB (in kB) it need not.
target_compile_options(swimscope_options INTERFACE
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:${SWIMSCOPE_PROGRAMS}>>:--param=ggc-min-heapsize=1000000>)
target_include_directories(swimscope_options INTERFACE ${PROJECT_SOURCE_DIR})

# For a target that mostly calls others and waits: what -O2 adds to -O1 takes a fifth of the time of
# compiling it, and nobody could feel it.
function(swimscope_use_light_optimization target)
  if(NOT CMAKE_BUILD_TYPE STREQUAL Debug OR engine_is_optimized)
    target_compile_options(${target} PRIVATE -O1 $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
  endif()
endfunction()

# One static library per layer; the link line states what the layer may know.
function(swimscope_add_layer name)
  cmake_parse_arguments(LAYER "" "" "LINKS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  add_library(swimscope_${name} STATIC ${sources})
  # In a unity build a layer is one unit: its headers are read once, and their templates made once.
  set_target_properties(swimscope_${name} PROPERTIES LINKER_LANGUAGE CXX UNITY_BUILD_BATCH_SIZE 0)
  target_link_libraries(swimscope_${name} PUBLIC swimscope_options ${LAYER_LINKS})
endfunction()

add_subdirectory(engine)
# Under a sanitizer, optimising what simulates nothing takes longer than running it.
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_compile_options(-O0)
endif()
if(SWIMSCOPE_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core DBus Gui Widgets Svg LinguistTools)
  add_subdirectory(gui)
endif()
add_subdirectory(packaging)
if(SWIMSCOPE_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
