find_path(SWIMSCOPE_ASIO_INCLUDE_DIR asio/io_context.hpp)
if(NOT SWIMSCOPE_ASIO_INCLUDE_DIR)
  message(FATAL_ERROR "Cannot find the standalone Asio headers (libasio-dev in Debian). "
    "Install them, or set SWIMSCOPE_ASIO_INCLUDE_DIR.")
endif()
swimscope_add_layer(net LINKS swimscope_io PkgConfig::SWIMSCOPE_CARES Threads::Threads)
# c-ares 1.28 deprecated the query functions. Their replacements do not exist in 1.18 (Debian 12).
target_compile_definitions(swimscope_net PRIVATE CARES_NO_DEPRECATED)
target_include_directories(swimscope_net SYSTEM PUBLIC ${SWIMSCOPE_ASIO_INCLUDE_DIR})
target_compile_definitions(swimscope_net PUBLIC ASIO_STANDALONE ASIO_NO_DEPRECATED)
