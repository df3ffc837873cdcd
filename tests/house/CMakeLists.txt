find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

# One test per rule, so that a broken rule is named in ctest's summary.
set(rules floors gui_rooms full_paths libraries qt_free_engine no_threads_below_session
  no_clocks_below_session ordered_iteration class_sizes colours_in_theme followed_changes
  kept_prefetches uninherited_sockets finished_work old_names no_skipped_tests no_sleeping_tests
  tests_on_own_hosts parity_table citations names_in_readmes engine_in_chinese window_in_chinese
  terms_in_chinese)
foreach(rule ${rules})
  add_test(NAME house.${rule}
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/check.py
      ${CMAKE_SOURCE_DIR} ${rule})
  set_tests_properties(house.${rule} PROPERTIES LABELS unit TIMEOUT 60)
endforeach()

add_test(NAME house.selftest
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/selftest.py)
set_tests_properties(house.selftest PROPERTIES LABELS unit TIMEOUT 60)

if(TARGET Qt6::lupdate)
  add_test(NAME house.translations
    COMMAND Python3::Interpreter -B ${CMAKE_SOURCE_DIR}/resources/translations/update.py
      $<TARGET_FILE:Qt6::lupdate> ${CMAKE_SOURCE_DIR} --check)
  set_tests_properties(house.translations PROPERTIES LABELS unit TIMEOUT 120)
endif()
