find_package(CLI11 REQUIRED CONFIG)

swimscope_add_layer(command_line LINKS swimscope_session swimscope_logging)
target_link_libraries(swimscope_command_line PUBLIC CLI11::CLI11)
target_compile_definitions(swimscope_command_line PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
