if(NOT TARGET swimscope_gui_models)
  return()
endif()
find_package(Qt6 REQUIRED COMPONENTS Test)
find_program(SWIMSCOPE_XVFB_RUN xvfb-run)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
swimscope_add_pch(qt_test HEADERS ${SWIMSCOPE_QT_HEADERS} <QSignalSpy> <QTest>
  LINKS swimscope_qt Qt6::Test)

# --help and --version must work without a display.
foreach(option help version)
  add_test(NAME gui.${option}_without_screen COMMAND swimscope --${option})
  set_tests_properties(gui.${option}_without_screen PROPERTIES
    ENVIRONMENT "QT_QPA_PLATFORM=xcb;DISPLAY=" LABELS gui TIMEOUT 60)
endforeach()

add_test(NAME gui.window_without_screen COMMAND swimscope --observe 127.0.0.1)
set_tests_properties(gui.window_without_screen PROPERTIES
  PASS_REGULAR_EXPRESSION "Cannot open a display"
  ENVIRONMENT "QT_QPA_PLATFORM=xcb;DISPLAY=" LABELS gui TIMEOUT 60)

# The programs without which a test is skipped.
set(desktop_alerts_needs dbus-daemon)
set(observe_end_to_end_needs serf)
set(wayland_exit_needs weston)

add_library(gui_test_support STATIC support/simulated_cluster.cpp)
target_link_libraries(gui_test_support PUBLIC swimscope_gui_models swimscope_sim known_products)
swimscope_optimize_test_code(qt gui_test_support)

# One program per folder, to avoid linking the engine once per file. Each test class runs in its own
# process, so that it sees no windows of other tests. Widget tests use a real X server if available,
# because focus and grabs behave differently there.
foreach(folder models bridge widgets pages lab app)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS
    ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*_test.cpp)
  if(NOT TARGET Qt6::DBus)
    list(FILTER sources EXCLUDE REGEX "/desktop_alerts_test\\.cpp$")
  endif()
  # The library of the models also contains the bridge.
  string(REPLACE bridge models library swimscope_gui_${folder})
  if(NOT TARGET ${library} OR NOT sources)
    continue()
  endif()
  set(program gui_${folder}_test)
  add_executable(${program} ${sources} support/test_program.cpp)
  target_link_libraries(${program} PRIVATE ${library} known_products Qt6::Test)
  swimscope_use_one_unit(${program} gui_${folder})
  swimscope_use_pch(qt_test ${program})
  target_compile_definitions(${program} PRIVATE
    SWIMSCOPE_RESOURCES="${CMAKE_SOURCE_DIR}/resources"
    SWIMSCOPE_VECTORS="${CMAKE_SOURCE_DIR}/tests/vectors")
  if(folder MATCHES "^(models|bridge)$")
    add_dependencies(unit_tests ${program})
  endif()
  foreach(source ${sources})
    get_filename_component(name ${source} NAME_WE)
    string(REGEX REPLACE "_test$" "" name ${name})
    set(platform offscreen)
    set(display "")
    # desktop_alerts starts a private D-Bus daemon. On X11, Qt 6.8 would connect to the session bus
    # before that.
    if(SWIMSCOPE_XVFB_RUN AND folder MATCHES "^(widgets|pages|lab|app)$" AND NOT name STREQUAL desktop_alerts)
      set(platform xcb)
      set(display ${SWIMSCOPE_XVFB_RUN} -a -s "-screen 0 1280x1024x24")
    endif()
    set(command ${display} $<TARGET_FILE:${program}> ${name})
    if(name MATCHES "^(go_cluster|fields)_end_to_end$" AND NOT TARGET swimscope_gopeer)
      set(command ${CMAKE_COMMAND} -E echo "case ${name}: not run: the Go peer was not built")
    endif()
    if(${name}_needs)
      unset(found)
      find_program(found ${${name}_needs} PATHS ${PROJECT_SOURCE_DIR}/build/peers/usr/bin NO_CACHE)
      if(NOT found)
        set(command ${CMAKE_COMMAND} -E echo "case ${name}: not run: ${${name}_needs} is not installed")
      endif()
    endif()
    set(suite "")
    if(name MATCHES "^(name_churn_day|wayland_exit)$")
      set(suite CONFIGURATIONS full)
    endif()
    add_test(NAME gui.${folder}.${name} COMMAND ${command} ${suite})
    set_tests_properties(gui.${folder}.${name} PROPERTIES
      ENVIRONMENT QT_QPA_PLATFORM=${platform} LABELS "gui;gui_${folder}" TIMEOUT 300
      SKIP_REGULAR_EXPRESSION ": not run: ")
    # The default font of the tests is DejaVu Sans. Noto Sans is narrower and has taller lines.
    if(folder MATCHES "^(widgets|pages|lab|app)$")
      add_test(NAME gui.noto.${folder}.${name} COMMAND ${command} CONFIGURATIONS full)
      set_tests_properties(gui.noto.${folder}.${name} PROPERTIES LABELS gui TIMEOUT 300
        SKIP_REGULAR_EXPRESSION ": not run: "
        ENVIRONMENT "QT_QPA_PLATFORM=${platform};FONTCONFIG_FILE=${PROJECT_BINARY_DIR}/tests/fonts-noto.conf")
    endif()
  endforeach()
endforeach()

if(TARGET gui_bridge_test)
  target_link_libraries(gui_bridge_test PRIVATE gui_test_support)
  set_tests_properties(gui.bridge.name_churn_day PROPERTIES LABELS "gui;soak" COST 200
    TIMEOUT 7200 ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=7200000")
endif()

if(TARGET gui_app_test)
  add_dependencies(gui_app_test swimscope swimscope-node)
  target_link_libraries(gui_app_test PRIVATE swimscope_cli gui_test_support)
  target_compile_definitions(gui_app_test PRIVATE SWIMSCOPE_GUI_PROGRAM="$<TARGET_FILE:swimscope>"
    SWIMSCOPE_NODE="$<TARGET_FILE:swimscope-node>")
endif()
if(TARGET gui_app_test AND TARGET swimscope_gopeer)
  add_dependencies(gui_app_test swimscope_gopeer)
endif()

# The random-action test (docs/internals/testing.md). packaging/test runs it with random seeds.
if(TARGET swimscope_gui_app)
  add_executable(gui_random_actions_test random_actions/main.cpp random_actions/random_user.cpp
    random_actions/random_faults.cpp random_actions/random_browsing.cpp)
  target_link_libraries(gui_random_actions_test PRIVATE swimscope_gui_app gui_test_support Qt6::Test)
  swimscope_use_pch(qt_test gui_random_actions_test)
  foreach(seed 1 2 3 4)
    add_test(NAME gui.random_actions.seed_${seed} COMMAND gui_random_actions_test ${seed} 150)
    set_tests_properties(gui.random_actions.seed_${seed} PROPERTIES LABELS gui TIMEOUT 300)
  endforeach()
  add_test(NAME gui.random_actions.lab COMMAND gui_random_actions_test 1 400 lab)
  add_test(NAME gui.random_actions.browse COMMAND gui_random_actions_test 1 300 browse)
  set_tests_properties(gui.random_actions.lab gui.random_actions.browse PROPERTIES
    LABELS gui TIMEOUT 300)
endif()

# A high-DPI scale factor changes the text layout.
if(TARGET gui_app_test)
  add_test(NAME gui.app.text_clipping_dense COMMAND gui_app_test text_clipping CONFIGURATIONS full)
  set_tests_properties(gui.app.text_clipping_dense PROPERTIES
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QT_SCALE_FACTOR=1.5" LABELS gui)
  # These take longest (about 40 s of CPU time each), so they start first. Their timeout allows for
  # a heavily loaded machine.
  set_tests_properties(gui.app.text_clipping gui.app.text_clipping_dense
    gui.noto.app.text_clipping PROPERTIES COST 100 TIMEOUT 900)
endif()

# The tests that use real sockets or child processes, or wait for a wall-clock timer. WindowFixture
# refuses real sessions to all other tests.
set(realtime_tests capture_controller classroom_end_to_end command_line feed_end_to_end demo_playback_end_to_end
  demo_end_to_end desktop_alerts fields_end_to_end free_lab go_cluster_end_to_end member_views_model
  observe_end_to_end random_actions remote_prompts remote_session screenshot_tour session_flood
  slow_recording state_page task_dialog wayland_exit)
list(JOIN realtime_tests "|" realtime_names)
get_directory_property(gui_tests TESTS)
foreach(test ${gui_tests})
  if(test MATCHES "[.](${realtime_names})([.]|$)")
    set_property(TEST ${test} APPEND PROPERTY LABELS realtime)
  else()
    set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT SWIMSCOPE_FORBID_REALTIME=1)
  endif()
endforeach()
