swimscope_add_gui_layer(gui_widgets LINKS swimscope_gui_models Qt6::Svg)

# The library embeds the icons and the style sheet, so that tests of a single widget can load them.
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
file(GLOB style CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/style/*)
qt_add_resources(swimscope_gui_widgets "swimscope_widgets"
  PREFIX "/swimscope"
  BASE ${CMAKE_SOURCE_DIR}/resources
  FILES ${icons} ${style})
