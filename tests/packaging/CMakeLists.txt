# Checks the man pages and completions with man and the shells.
add_test(NAME packaging.manual CONFIGURATIONS full COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py ${PROJECT_SOURCE_DIR}/packaging/manual/write.py
  $<TARGET_FILE:swimscope-node> $<TARGET_FILE:swimscope>)
set_tests_properties(packaging.manual PROPERTIES LABELS gui TIMEOUT 300
  SKIP_REGULAR_EXPRESSION ": not run: .*\nOK")

add_test(NAME packaging.links COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/links_test.py)
set_tests_properties(packaging.links PROPERTIES LABELS unit TIMEOUT 60)

add_test(NAME packaging.stored_history COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/stored_history_test.py $<TARGET_FILE:swimscope-node>)
set_tests_properties(packaging.stored_history PROPERTIES LABELS unit TIMEOUT 120)

# Runs packaging/run and packaging/test with stubs for apt and the build tools.
add_test(NAME packaging.scripts COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/scripts_test.py)
set_tests_properties(packaging.scripts PROPERTIES LABELS realtime TIMEOUT 300)

# Checks that the translation files have every string of the sources.
add_test(NAME packaging.translations
  COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/resources/translations/update.py
    $<TARGET_FILE:Qt6::lupdate> ${PROJECT_SOURCE_DIR} --check)
set_tests_properties(packaging.translations PROPERTIES LABELS gui TIMEOUT 300)

# The reference for course_test.py, which runs in the stage "course".
add_executable(course_driver course_driver.cpp)
target_link_libraries(course_driver PRIVATE swimscope_course)
swimscope_optimize_test_code(standard course_driver)

add_test(NAME packaging.wayland CONFIGURATIONS full
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/wayland_tour $<TARGET_FILE:swimscope>)
set_tests_properties(packaging.wayland PROPERTIES LABELS "gui;realtime" TIMEOUT 300
  SKIP_REGULAR_EXPRESSION ": not run: ")

set(programs $<TARGET_FILE:swimscope-node> $<TARGET_FILE:swimscope>)

# Compares the reference pages with the programs and their sources.
add_test(NAME packaging.docs COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/docs_test.py ${PROJECT_SOURCE_DIR} ${programs})
set_tests_properties(packaging.docs PROPERTIES LABELS gui TIMEOUT 300)

# Runs the examples in the README and the guides, with one test per section. A test whose peer
# is missing is skipped with the reason. Sections whose peers need a download are in the full suite.
set(full_sections applications_consul applications_nomad applications_loki_and_mimir)
set(script ${CMAKE_CURRENT_SOURCE_DIR}/docs_commands_test.py)
swimscope_list_python_tests(tests ${script} --list)
foreach(test ${tests})
  string(REGEX REPLACE ".*[.]test_" "" section ${test})
  set(suite "")
  if(section IN_LIST full_sections)
    set(suite CONFIGURATIONS full)
  endif()
  add_test(NAME packaging.docs_commands.${section} COMMAND Python3::Interpreter -B ${script}
    ${programs} ${PROJECT_BINARY_DIR}/tests/interop ${test} ${suite})
  set_tests_properties(packaging.docs_commands.${section} PROPERTIES
    LABELS "gui;interop;realtime" TIMEOUT 600 SKIP_REGULAR_EXPRESSION ": not run: ")
endforeach()
