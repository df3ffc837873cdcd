swimscope_add_layer(cli LINKS swimscope_options swimscope_service swimscope_session swimscope_lab)

# The only source that uses libedit is a separate library, so that packaging/static_link can omit
# libedit without compiling the layer again.
get_target_property(sources swimscope_cli SOURCES)
list(FILTER sources EXCLUDE REGEX "/line_editor\\.cpp$")
set_target_properties(swimscope_cli PROPERTIES SOURCES "${sources}")
add_library(swimscope_line_editor STATIC terminal/line_editor.cpp)
target_link_libraries(swimscope_line_editor PRIVATE swimscope_platform)
swimscope_use_pch(standard swimscope_line_editor)
target_link_libraries(swimscope_cli PRIVATE swimscope_line_editor)

pkg_check_modules(SWIMSCOPE_LIBEDIT IMPORTED_TARGET libedit>=3.1)
if(SWIMSCOPE_LIBEDIT_FOUND)
  target_compile_definitions(swimscope_line_editor PRIVATE SWIMSCOPE_HAS_LIBEDIT)
  target_link_libraries(swimscope_line_editor PRIVATE PkgConfig::SWIMSCOPE_LIBEDIT)
else()
  message(STATUS "Building the console without history and cursor keys: cannot find libedit")
endif()

add_executable(swimscope-node main.cpp)
target_link_libraries(swimscope-node PRIVATE swimscope_cli swimscope_products)
swimscope_use_pch(standard swimscope-node)
