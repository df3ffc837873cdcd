# Checks the man pages and completions with man and the shells.
add_test(NAME packaging.manual COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py ${PROJECT_SOURCE_DIR}/packaging/manual/write.py
  $<TARGET_FILE:swimscope-node> $<TARGET_FILE:swimscope>)
set_tests_properties(packaging.manual PROPERTIES LABELS gui TIMEOUT 300
  SKIP_REGULAR_EXPRESSION ": not run: .*\nOK")

add_test(NAME packaging.links COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/links_test.py)
set_tests_properties(packaging.links PROPERTIES LABELS unit TIMEOUT 60)

# Debian installs Selenium for its own interpreter, which need not be the first one on PATH.
find_program(SWIMSCOPE_SYSTEM_PYTHON python3 HINTS /usr/bin)
add_test(NAME packaging.course COMMAND ${SWIMSCOPE_SYSTEM_PYTHON} -B
  ${CMAKE_CURRENT_SOURCE_DIR}/course_test.py $<TARGET_FILE:swimscope>
  ${PROJECT_SOURCE_DIR}/resources/demos)
set_tests_properties(packaging.course PROPERTIES LABELS "gui;full" TIMEOUT 600
  SKIP_REGULAR_EXPRESSION ": not run: ")

add_test(NAME packaging.wayland COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/wayland_tour $<TARGET_FILE:swimscope>)
set_tests_properties(packaging.wayland PROPERTIES LABELS "gui;full" TIMEOUT 300
  SKIP_REGULAR_EXPRESSION ": not run: ")

set(docs_arguments ${PROJECT_SOURCE_DIR} $<TARGET_FILE:swimscope-node> $<TARGET_FILE:swimscope>)

# Compares the reference pages with the programs and their sources.
add_test(NAME packaging.docs COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/docs_test.py ${docs_arguments})
set_tests_properties(packaging.docs PROPERTIES LABELS gui TIMEOUT 300)

# Runs the examples in docs/guides/applications.md, with one test per section. A test whose peer
# is missing is skipped with the reason. Sections whose peers need a download have the label "full".
set(full_sections applications_consul applications_nomad applications_loki_and_mimir)
set(script ${CMAKE_CURRENT_SOURCE_DIR}/docs_commands_test.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
file(STRINGS ${script} lines REGEX "^class |^    def test_")
foreach(line ${lines})
  if(line MATCHES "^class ([A-Za-z]+)")
    set(class ${CMAKE_MATCH_1})
  elseif(line MATCHES "def test_([a-z0-9_]+)")
    set(section ${CMAKE_MATCH_1})
    set(labels gui interop)
    if(section IN_LIST full_sections)
      list(APPEND labels full)
    endif()
    add_test(NAME packaging.docs_commands.${section} COMMAND Python3::Interpreter -B ${script}
      ${docs_arguments} ${PROJECT_BINARY_DIR}/tests/interop ${class}.test_${section})
    set_tests_properties(packaging.docs_commands.${section} PROPERTIES
      LABELS "${labels}" TIMEOUT 600 SKIP_REGULAR_EXPRESSION ": not run: ")
  endif()
endforeach()
