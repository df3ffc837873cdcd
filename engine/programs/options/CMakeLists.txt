find_package(CLI11 REQUIRED CONFIG)

swimscope_add_layer(options LINKS swimscope_session swimscope_filter swimscope_logging)
target_link_libraries(swimscope_options PUBLIC CLI11::CLI11)
target_compile_definitions(swimscope_options PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
