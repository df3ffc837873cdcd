swimscope_add_layer(session LINKS swimscope_net swimscope_events swimscope_apps swimscope_poller
                swimscope_recording swimscope_logging)
find_package(nlohmann_json 3.9 REQUIRED)
target_link_libraries(swimscope_session PRIVATE nlohmann_json::nlohmann_json)
swimscope_use_light_optimization(swimscope_session)
target_compile_definitions(swimscope_session PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
