find_package(CLI11 REQUIRED CONFIG)

swimscope_add_layer(headless LINKS swimscope_session swimscope_sim)
swimscope_use_light_optimization(swimscope_headless)
target_link_libraries(swimscope_headless PUBLIC CLI11::CLI11)
target_compile_definitions(swimscope_headless PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")

add_executable(swimscope-node main.cpp)
target_link_libraries(swimscope-node PRIVATE swimscope_headless)
