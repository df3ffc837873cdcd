cmake_minimum_required(VERSION 4.4)
project(Swimscope VERSION 0.9.0 LANGUAGES CXX)

# As a subproject, Swimscope builds only the library (packaging/library).
option(SWIMSCOPE_PROGRAMS "Build the programs in addition to the library" ${PROJECT_IS_TOP_LEVEL})
option(SWIMSCOPE_GUI "Build the GUI (requires Qt 6)" ${SWIMSCOPE_PROGRAMS})
option(SWIMSCOPE_STATIC "Also link the CLI statically, if static archives are installed" ON)
if(PROJECT_IS_TOP_LEVEL)
  option(BUILD_TESTING "Build the tests" OFF)
  # A build of single files takes several times as long.
  option(CMAKE_UNITY_BUILD "Compile each layer as one unit" ON)
elseif(NOT DEFINED CMAKE_UNITY_BUILD)
  # Unlike an option, a variable does not affect the targets of the parent project.
  set(CMAKE_UNITY_BUILD ON)
endif()
option(SWIMSCOPE_BENCH "Build the Google Benchmark programs" OFF)
option(SWIMSCOPE_QUICK "Omit the slowest optimizations, and compile the tests without any" OFF)
option(SWIMSCOPE_PCH "Precompile the headers of the standard library, Qt and GoogleTest" OFF)
option(SWIMSCOPE_WERROR "Treat compiler warnings as errors" OFF)
option(SWIMSCOPE_FUZZ "Build the libFuzzer targets with fuzzing instrumentation (clang)" OFF)
set(SWIMSCOPE_NO_UNITY "" CACHE STRING
  "Layers to compile file by file, together with their tests, such as swim;gui_pages")

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Type of the build" FORCE)
endif()
# The published measurements and the Debian packages use -O2, but CMake's default is -O3.
if(PROJECT_IS_TOP_LEVEL)
  string(REPLACE -O3 -O2 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
endif()

if((CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16) OR
   (CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22))
  message(FATAL_ERROR "Invalid compiler: expected at least GCC 16 or Clang 22")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# No source imports a module, and a scan would preprocess each source twice.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
# Also in a release build, reading a failed base::Result or an index out of range must abort.
add_compile_definitions(_GLIBCXX_ASSERTIONS)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_program(SWIMSCOPE_CCACHE ccache)
if(SWIMSCOPE_CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${SWIMSCOPE_CCACHE})
endif()

# A debug build links about 50 test programs, which is much faster with mold.
if(PROJECT_IS_TOP_LEVEL AND CMAKE_BUILD_TYPE STREQUAL Debug)
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=mold SWIMSCOPE_HAS_MOLD)
  add_link_options($<$<BOOL:${SWIMSCOPE_HAS_MOLD}>:-fuse-ld=mold>)
endif()

add_library(swimscope_build_flags INTERFACE)
target_compile_options(swimscope_build_flags INTERFACE -Wall -Wextra -Wpedantic -Wshadow
  -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough $<$<BOOL:${SWIMSCOPE_WERROR}>:-Werror>)
# Below -O2, GCC lacks the data flow analysis that this warning needs.
target_compile_options(swimscope_build_flags INTERFACE
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Debug>>:-Wno-maybe-uninitialized>)
# A unity build includes each source file, so this warning would apply to every file-local type.
target_compile_options(swimscope_build_flags INTERFACE
  $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
# GCC spends 10% of its time in garbage collection. Skip it below a heap size of 1 GB (in kB).
target_compile_options(swimscope_build_flags INTERFACE
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<BOOL:${SWIMSCOPE_PROGRAMS}>>:--param=ggc-min-heapsize=1000000>)
target_include_directories(swimscope_build_flags INTERFACE ${PROJECT_SOURCE_DIR})
# GCC's -O1 without its slowest passes compiles about as fast as -Og. Unlike -Og, it inlines the
# small functions of the standard library, in which simulations spend their time.
if(SWIMSCOPE_QUICK AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(passes dse forward-propagate if-conversion if-conversion2 inline-functions-called-once ipa-modref
    move-loop-invariants shrink-wrap thread-jumps tree-bit-ccp tree-dominator-opts tree-dse
    tree-loop-optimize tree-pta tree-sink)
  list(TRANSFORM passes PREPEND -fno-)
  add_compile_options(${passes} --param=max-inline-insns-single=30)
endif()
include(packaging/precompiled_headers.cmake)

# In a unity build, compiles a target of the given layer as one unit, which parses each header and
# instantiates each template only once. The layers in SWIMSCOPE_NO_UNITY are exempt.
function(swimscope_use_one_unit target layer)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
  if(layer IN_LIST SWIMSCOPE_NO_UNITY)
    set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  endif()
endfunction()

# Adds the static library of one layer. LINKS lists the layers and libraries that it depends on.
function(swimscope_add_layer name)
  cmake_parse_arguments(LAYER "" "" "LINKS" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  list(FILTER sources EXCLUDE REGEX "/engine/node/library/examples/")
  add_library(swimscope_${name} STATIC ${sources})
  set_target_properties(swimscope_${name} PROPERTIES LINKER_LANGUAGE CXX)
  swimscope_use_one_unit(swimscope_${name} ${name})
  target_link_libraries(swimscope_${name} PUBLIC swimscope_build_flags ${LAYER_LINKS})
  swimscope_use_pch(standard swimscope_${name})
endfunction()

add_subdirectory(engine)
# In sanitizer builds, optimizing the remaining targets takes longer than running them.
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_compile_options(-O0)
  # Qt 6.4 passes null pointers to memcmp() when it compares empty lists (qarraydataops.h).
  add_compile_options(-fno-sanitize=nonnull-attribute)
endif()
if(SWIMSCOPE_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Svg LinguistTools
    OPTIONAL_COMPONENTS DBus)
  get_target_property(moc Qt6::moc LOCATION)
  set(CMAKE_AUTOMOC_EXECUTABLE ${PROJECT_BINARY_DIR}/moc-wrapper)
  configure_file(packaging/moc-wrapper.in ${CMAKE_AUTOMOC_EXECUTABLE} @ONLY)
  add_subdirectory(gui)
endif()
foreach(layer ${SWIMSCOPE_NO_UNITY})
  if(NOT TARGET swimscope_${layer})
    message(FATAL_ERROR "Invalid layer '${layer}' in SWIMSCOPE_NO_UNITY: expected a name such as "
      "swim or gui_pages")
  endif()
endforeach()
add_subdirectory(packaging)
if(PROJECT_IS_TOP_LEVEL AND BUILD_TESTING)
  enable_testing()
  add_subdirectory(tests)
endif()
