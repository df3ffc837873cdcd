swimscope_add_gui_layer(bridge LINKS swimscope_models swimscope_session)
swimscope_use_light_optimization(swimscope_bridge)

# Embed the lessons. The simulator tests run the same files.
file(GLOB lessons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demos/*.demo)
qt_add_resources(swimscope_bridge "swimscope_lessons"
  PREFIX "/swimscope"
  BASE ${CMAKE_SOURCE_DIR}/resources
  FILES ${lessons})
