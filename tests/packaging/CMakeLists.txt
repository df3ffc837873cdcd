# Checks the man pages and completions with man and the shells.
add_test(NAME packaging.manual COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/manual_test.py ${PROJECT_SOURCE_DIR}/packaging/manual/write.py
  $<TARGET_FILE:swimscope-node> $<TARGET_FILE:swimscope>)
set_tests_properties(packaging.manual PROPERTIES LABELS gui TIMEOUT 300)
