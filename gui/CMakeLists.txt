set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)
# moc only reads headers, so it need not wait for the linked libraries.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)

# Like swimscope_add_layer, for Qt. QT_NO_KEYWORDS keeps `emit` from breaking the standard library.
function(swimscope_add_gui_layer name)
  swimscope_add_layer(${name} ${ARGN})
  target_compile_definitions(swimscope_${name} PUBLIC QT_NO_KEYWORDS)
  target_link_libraries(swimscope_${name} PUBLIC Qt6::Widgets)
  if(SWIMSCOPE_PCH)
    target_precompile_headers(swimscope_${name} PUBLIC <QtWidgets>)
  endif()
endfunction()

foreach(layer models bridge widgets pages lab app)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${layer}/CMakeLists.txt)
    add_subdirectory(${layer})
  endif()
endforeach()
