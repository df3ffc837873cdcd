find_package(CLI11 REQUIRED CONFIG)

swimscope_add_layer(cli LINKS swimscope_session swimscope_sim)
swimscope_use_light_optimization(swimscope_cli)
target_link_libraries(swimscope_cli PUBLIC CLI11::CLI11)
target_compile_definitions(swimscope_cli PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")

add_executable(swimscope-node main.cpp)
target_link_libraries(swimscope-node PRIVATE swimscope_cli)
