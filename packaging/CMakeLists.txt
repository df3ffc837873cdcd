# Installation rules. packaging/debian builds the packages from them.
include(GNUInstallDirs)

add_subdirectory(library)
if(NOT SWIMSCOPE_PROGRAMS)
  return()
endif()

set(programs swimscope-node)
if(SWIMSCOPE_GUI)
  list(APPEND programs swimscope)
  install(FILES swimscope.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
  install(FILES org.swimscope.Swimscope.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
  install(FILES swimscope-mime.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages
    RENAME swimscope.xml)
  install(FILES ${PROJECT_SOURCE_DIR}/resources/icons/swimscope.svg
    DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
endif()
install(TARGETS ${programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

# A program looks for the capture helper in ../libexec/swimscope, also in the build folder.
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  configure_file(capture/swimscope-capture
    ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/../libexec/swimscope/swimscope-capture COPYONLY)
  cmake_path(SET capture_helper_folder NORMALIZE ${CMAKE_INSTALL_FULL_BINDIR}/../libexec/swimscope)
  configure_file(capture/org.swimscope.capture.policy.in org.swimscope.capture.policy @ONLY)
  if(SWIMSCOPE_GUI)
    cmake_path(SET capture_destination NORMALIZE ${CMAKE_INSTALL_BINDIR}/../libexec/swimscope)
    install(PROGRAMS capture/swimscope-capture DESTINATION ${capture_destination})
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/org.swimscope.capture.policy
      DESTINATION ${CMAKE_INSTALL_DATADIR}/polkit-1/actions)
  endif()
endif()

# Builds the CLI, and its static copy if that exists.
add_custom_target(swimscope_cli_programs)
add_dependencies(swimscope_cli_programs swimscope-node)

# The sanitizers and macOS do not support static linking.
if(SWIMSCOPE_STATIC AND NOT APPLE AND NOT SWIMSCOPE_FUZZ AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_subdirectory(static_link)
endif()

# Man pages and shell completions, generated from the programs' --help output.
find_package(Python3 3.15 COMPONENTS Interpreter)
if(Python3_FOUND)
  set(manual ${CMAKE_CURRENT_BINARY_DIR}/manual)
  list(TRANSFORM programs REPLACE "(.+)" "$<TARGET_FILE:\\1>" OUTPUT_VARIABLE program_files)
  file(GLOB manual_sources CONFIGURE_DEPENDS manual/*.py manual/*.roff)
  add_custom_command(OUTPUT manual.stamp DEPENDS ${programs} ${manual_sources}
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/manual/write.py
      ${manual} ${program_files}
    COMMAND ${CMAKE_COMMAND} -E touch manual.stamp
    COMMENT "Writing man pages and completions" VERBATIM)
  add_custom_target(swimscope_manual DEPENDS manual.stamp)
  # A cross build cannot run the programs.
  set_target_properties(swimscope_manual PROPERTIES EXCLUDE_FROM_ALL ${CMAKE_CROSSCOMPILING})
  install(DIRECTORY ${manual}/ DESTINATION ${CMAKE_INSTALL_DATADIR} OPTIONAL)
endif()
