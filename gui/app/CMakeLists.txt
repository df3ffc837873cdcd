swimscope_add_gui_layer(gui_app LINKS swimscope_gui_lab swimscope_gui_pages swimscope_gui_models
  swimscope_options)
target_compile_definitions(swimscope_gui_app PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
if(TARGET Qt6::DBus)
  target_link_libraries(swimscope_gui_app PUBLIC Qt6::DBus)
else()
  message(STATUS "Building without Qt D-Bus: there are no desktop notifications")
endif()

add_executable(swimscope main.cpp)
target_link_libraries(swimscope PRIVATE swimscope_gui_app swimscope_products)
# main.cpp includes no header of Qt.
set_target_properties(swimscope PROPERTIES AUTOMOC OFF)
swimscope_use_pch(standard swimscope)

# The translations cover all GUI layers and the engine. The English file has only plural forms.
set(translations ${CMAKE_SOURCE_DIR}/resources/translations)
qt_add_lrelease(swimscope_gui_app
  TS_FILES ${translations}/swimscope_zh_CN.ts ${translations}/swimscope_en.ts
  QM_FILES_OUTPUT_VARIABLE compiled_translations OPTIONS -silent)
qt_add_resources(swimscope_gui_app swimscope_app_translations
  PREFIX "/i18n" BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled_translations})

file(GLOB help CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/help/*.md)
qt_add_resources(swimscope_gui_app swimscope_app_help
  PREFIX "/" BASE ${CMAKE_SOURCE_DIR}/resources FILES ${help})

find_package(Python3 3.15 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_custom_target(update_translations
    COMMAND Python3::Interpreter -B ${translations}/update.py
      $<TARGET_FILE:Qt6::lupdate> ${CMAKE_SOURCE_DIR}
    VERBATIM)
endif()
