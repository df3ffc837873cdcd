# Tests the library as a consumer would use it: installed into a prefix, with the examples as
# separate projects, and as a CMake subproject.
set(installed ${CMAKE_CURRENT_BINARY_DIR}/installed)
set(examples ${CMAKE_CURRENT_BINARY_DIR}/examples)

function(add_step name needs gives)
  add_test(NAME library.${name} COMMAND ${ARGN})
  set_tests_properties(library.${name} PROPERTIES LABELS unit TIMEOUT 900
    FIXTURES_REQUIRED "${needs}" FIXTURES_SETUP "${gives}")
endfunction()

set(project -DCXX=${CMAKE_CXX_COMPILER} -DLAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}
  -DBUILD_TYPE=${CMAKE_BUILD_TYPE})
# The installed headers must compile without warnings under strict flags.
set(strict "-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror")
set(script ${CMAKE_CURRENT_SOURCE_DIR}/build_project.cmake)

foreach(component library development)
  add_step(install_${component} "" installed_library ${CMAKE_COMMAND}
    --install ${PROJECT_BINARY_DIR} --prefix ${installed} --component ${component})
endforeach()
foreach(example hello key_value custom_loop custom_transport)
  add_step(${example} installed_library example_programs ${CMAKE_COMMAND} ${project}
    -DFROM=${PROJECT_SOURCE_DIR}/engine/node/library/examples/${example} -DTO=${examples}/${example}
    "-DFLAGS=${CMAKE_CXX_FLAGS} ${strict}" -DPREFIX=${installed} -P ${script})
endforeach()
foreach(program exit_member serf_member stress_member)
  add_step(${program} installed_library example_programs ${CMAKE_COMMAND} ${project}
    -DFROM=${CMAKE_CURRENT_SOURCE_DIR}/${program} -DTO=${examples}/${program}
    "-DFLAGS=${CMAKE_CXX_FLAGS} ${strict}" -DPREFIX=${installed} -P ${script})
endforeach()
add_step(earlier_programs installed_library "" ${CMAKE_COMMAND} ${project}
  -DFROM=${CMAKE_CURRENT_SOURCE_DIR}/earlier_programs
  -DTO=${CMAKE_CURRENT_BINARY_DIR}/earlier_programs
  "-DFLAGS=${CMAKE_CXX_FLAGS} ${strict}" -DPREFIX=${installed} -P ${script})
add_step(package_version installed_library "" ${CMAKE_COMMAND} -DPREFIX=${installed}
  -DVERSION=${PROJECT_VERSION} -DTO=${CMAKE_CURRENT_BINARY_DIR}/package_version
  -P ${CMAKE_CURRENT_SOURCE_DIR}/package_version.cmake)
# Checks that every low-level API name in the comparison with memberlist exists.
set(parity ${PROJECT_SOURCE_DIR}/docs/reference/parity.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${parity})
file(READ ${parity} text)
string(REGEX MATCHALL "(base|wire|io|swim|net)::[A-Za-z]+" names "${text}")
list(TRANSFORM names PREPEND "using swimscope::")
file(CONFIGURE OUTPUT names.cpp CONTENT "#include <swimscope/node.h>\n${names};\n")
add_step(names installed_library "" ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only
  -I${installed}/include ${CMAKE_CURRENT_BINARY_DIR}/names.cpp)
# Compiles the README's example as the body of main().
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/README.md)
file(READ ${PROJECT_SOURCE_DIR}/README.md text)
string(REGEX REPLACE ".*```cpp\n([^`]*)```.*" "\\1" body "${text}")
file(CONFIGURE OUTPUT readme.cpp
  CONTENT "#include <csignal>\n#include <iostream>\n#include <swimscope/cluster.h>\nint main() {\n@body@}\n")
add_step(readme installed_library "" ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only
  -I${installed}/include ${CMAKE_CURRENT_BINARY_DIR}/readme.cpp)
# Compiles the guide's program for a channel in the same way.
set(guide ${PROJECT_SOURCE_DIR}/docs/guides/library.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${guide})
file(READ ${guide} text)
string(REGEX REPLACE ".*`alice 42`:\n\n```cpp\n([^`]*)```.*" "\\1" body "${text}")
file(CONFIGURE OUTPUT guide.cpp CONTENT "#include <iostream>\n#include <map>\n#include <sstream>
#include <thread>\n#include <swimscope/channel.h>\nint main() {\n@body@}\n")
add_step(guide installed_library "" ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only
  -I${installed}/include ${CMAKE_CURRENT_BINARY_DIR}/guide.cpp)
# Instantiates the templates of the headers under strict flags.
string(REGEX REPLACE ".*move-only:\n\n```cpp\n([^`]*)```.*" "\\1" body "${text}")
file(CONFIGURE OUTPUT move_only.cpp CONTENT "#include <future>\n#include <print>
#include <swimscope/cluster.h>\nvoid sendRecord(swimscope::Cluster* cluster) {\n@body@}\n")
separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS} ${strict}")
add_step(move_only installed_library "" ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only ${flags}
  -I${installed}/include ${CMAKE_CURRENT_BINARY_DIR}/move_only.cpp)
# Each of these compiles the library again, which finds nothing new under a sanitizer.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  foreach(method fetch install)
    add_step(guide_${method} "" "" ${CMAKE_COMMAND} ${project} -DMETHOD=${method}
      -DSOURCE=${PROJECT_SOURCE_DIR} -DTO=${CMAKE_CURRENT_BINARY_DIR}/guide_${method}
      "-DFLAGS=${CMAKE_CXX_FLAGS}" -DEXAMPLES_TEST=$<TARGET_FILE:examples_test>
      -P ${CMAKE_CURRENT_SOURCE_DIR}/follow_guide.cmake CONFIGURATIONS full)
    set_tests_properties(library.guide_${method} PROPERTIES COST 100
      PASS_REGULAR_EXPRESSION "PASSED  . 1 test")
  endforeach()
endif()
if(TARGET swimscope_reference)
  add_step(reference "" "" ${CMAKE_COMMAND} --build ${PROJECT_BINARY_DIR}
    --target swimscope_reference CONFIGURATIONS full)
endif()

file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
add_executable(examples_test ${sources})
target_link_libraries(examples_test PRIVATE swimscope_build_flags GTest::gtest_main)
target_compile_definitions(examples_test PRIVATE SWIMSCOPE_EXAMPLES="${examples}")
swimscope_use_pch(gtest examples_test)
add_dependencies(unit_tests examples_test swimscope_public_library)
gtest_discover_tests(examples_test TEST_PREFIX "library.examples." DISCOVERY_TIMEOUT 60
  PROPERTIES LABELS unit LABELS realtime TIMEOUT 300 FIXTURES_REQUIRED example_programs)
