swimscope_add_layer(cli LINKS swimscope_options swimscope_service swimscope_session swimscope_lab)

add_executable(swimscope-node main.cpp)
target_link_libraries(swimscope-node PRIVATE swimscope_cli)
