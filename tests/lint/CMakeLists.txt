find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

# One test per rule, so that a broken rule is named in ctest's summary.
set(rules layers gui_layers full_include_paths libraries system_headers_in_platform
  qt_free_engine no_threads_below_session
  no_clocks_below_session ordered_iteration colors_in_theme no_change_event_overrides
  close_on_exec_sockets no_work_markers plain_statements no_range_views
  no_skipped_tests no_sleeping_tests
  unique_test_addresses parity_table citations names_in_documents engine_translations gui_translations
  chinese_terms one_wall_time_type product_boundary no_causes_in_tracker
  options_in_messages security_tests)
foreach(rule ${rules})
  add_test(NAME lint.${rule}
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/check.py
      ${CMAKE_SOURCE_DIR} ${rule})
  set_tests_properties(lint.${rule} PROPERTIES LABELS unit TIMEOUT 60)
endforeach()

add_test(NAME lint.selftest
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/selftest.py)
set_tests_properties(lint.selftest PROPERTIES LABELS unit TIMEOUT 60)

if(TARGET Qt6::lupdate)
  add_test(NAME lint.translations
    COMMAND Python3::Interpreter -B ${CMAKE_SOURCE_DIR}/resources/translations/update.py
      $<TARGET_FILE:Qt6::lupdate> ${CMAKE_SOURCE_DIR} --check)
  set_tests_properties(lint.translations PROPERTIES LABELS unit TIMEOUT 120)
endif()
