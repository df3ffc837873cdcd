find_package(nlohmann_json 3.9 REQUIRED)

swimscope_add_layer(json LINKS swimscope_base)
target_link_libraries(swimscope_json PRIVATE nlohmann_json::nlohmann_json)
