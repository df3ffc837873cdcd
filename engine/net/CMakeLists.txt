find_path(SWIMSCOPE_ASIO_INCLUDE_DIR asio/io_context.hpp)
if(NOT SWIMSCOPE_ASIO_INCLUDE_DIR)
  message(FATAL_ERROR "Cannot find the standalone Asio headers (libasio-dev in Debian). "
    "Install them, or set SWIMSCOPE_ASIO_INCLUDE_DIR.")
endif()
swimscope_add_layer(net LINKS swimscope_io Threads::Threads)
target_include_directories(swimscope_net SYSTEM PUBLIC ${SWIMSCOPE_ASIO_INCLUDE_DIR})
target_compile_definitions(swimscope_net PUBLIC ASIO_STANDALONE ASIO_NO_DEPRECATED)
