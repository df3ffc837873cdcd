find_package(spdlog 1.10 REQUIRED CONFIG)

swimscope_add_layer(logging LINKS swimscope_base swimscope_platform)
target_link_libraries(swimscope_logging PRIVATE spdlog::spdlog)
