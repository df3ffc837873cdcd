swimscope_add_gui_layer(app LINKS swimscope_gui_lab swimscope_pages swimscope_bridge
  swimscope_command_line Qt6::DBus)
swimscope_use_light_optimization(swimscope_app)

add_executable(swimscope main.cpp)
swimscope_use_light_optimization(swimscope)
target_link_libraries(swimscope PRIVATE swimscope_app)
target_compile_definitions(swimscope PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
# The relocation table is read at every start and stays in memory. Packing it requires a linker and
# C library from 2022 or later. With mold 1.10, the packed program does not start.
if(NOT CMAKE_CROSSCOMPILING AND NOT SWIMSCOPE_HAS_MOLD)
  include(CheckSourceRuns)
  set(CMAKE_REQUIRED_LINK_OPTIONS LINKER:-z,pack-relative-relocs)
  check_source_runs(CXX "int main() {}" SWIMSCOPE_PACKED_RELOCATIONS)
  if(SWIMSCOPE_PACKED_RELOCATIONS)
    target_link_options(swimscope PRIVATE ${CMAKE_REQUIRED_LINK_OPTIONS})
  endif()
  unset(CMAKE_REQUIRED_LINK_OPTIONS)
endif()

# The translations cover all GUI layers and the engine. The English file has only plural forms.
set(translations ${CMAKE_SOURCE_DIR}/resources/translations)
qt_add_lrelease(swimscope_app
  TS_FILES ${translations}/swimscope_zh_CN.ts ${translations}/swimscope_en.ts
  QM_FILES_OUTPUT_VARIABLE compiled_translations)
qt_add_resources(swimscope_app swimscope_app_translations
  PREFIX "/i18n" BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled_translations})

file(GLOB help CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/help/*.md)
qt_add_resources(swimscope_app swimscope_app_help
  PREFIX "/" BASE ${CMAKE_SOURCE_DIR}/resources FILES ${help})

find_package(Python3 3.9 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_custom_target(update_translations
    COMMAND Python3::Interpreter -B ${translations}/update.py
      $<TARGET_FILE:Qt6::lupdate> ${CMAKE_SOURCE_DIR}
    VERBATIM)
endif()
