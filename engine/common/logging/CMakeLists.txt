find_package(spdlog 1.10 REQUIRED CONFIG)
# Debian has no static archives of spdlog and fmt, which swimscope-node-static would need.
if(TARGET fmt::fmt-header-only)
  set_property(TARGET spdlog::spdlog_header_only
    PROPERTY INTERFACE_LINK_LIBRARIES Threads::Threads fmt::fmt-header-only)
endif()

swimscope_add_layer(logging LINKS swimscope_base swimscope_platform)
target_link_libraries(swimscope_logging PRIVATE spdlog::spdlog_header_only)
