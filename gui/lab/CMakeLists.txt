swimscope_add_gui_layer(gui_lab LINKS swimscope_gui_widgets swimscope_lab)

# The engine's tests run the same lessons.
file(GLOB lessons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demos/*.demo)
qt_add_resources(swimscope_gui_lab "swimscope_lessons"
  PREFIX "/swimscope"
  BASE ${CMAKE_SOURCE_DIR}/resources
  FILES ${lessons})
