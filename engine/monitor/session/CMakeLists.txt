# The generated code is a separate library, which exempts it from the project's warning flags.
add_library(swimscope_session_protobuf STATIC remote/proto/remote.proto)
target_link_libraries(swimscope_session_protobuf PUBLIC protobuf::libprotobuf)
target_include_directories(swimscope_session_protobuf SYSTEM PUBLIC
  ${CMAKE_CURRENT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/remote/proto)
protobuf_generate(TARGET swimscope_session_protobuf LANGUAGE cpp
  IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR})

swimscope_add_layer(session LINKS swimscope_net swimscope_events swimscope_app_protocols swimscope_poller
                swimscope_capture swimscope_recording swimscope_logging)
target_link_libraries(swimscope_session PRIVATE swimscope_session_protobuf)
target_compile_definitions(swimscope_session PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")

pkg_check_modules(SWIMSCOPE_YAML REQUIRED IMPORTED_TARGET yaml-0.1>=0.2)
target_link_libraries(swimscope_session PRIVATE PkgConfig::SWIMSCOPE_YAML)

# Boost.Beast is used header-only. It includes Boost's copy of Asio, so it needs a unit of its own.
find_path(SWIMSCOPE_BEAST_INCLUDE_DIR boost/beast/http/parser.hpp)
if(NOT SWIMSCOPE_BEAST_INCLUDE_DIR)
  message(FATAL_ERROR "Cannot find the headers of Boost.Beast (libboost-dev in Debian). Install "
    "them, or set SWIMSCOPE_BEAST_INCLUDE_DIR.")
endif()
add_library(swimscope_beast INTERFACE)
target_include_directories(swimscope_beast SYSTEM INTERFACE ${SWIMSCOPE_BEAST_INCLUDE_DIR})
# Boost 1.74 otherwise uses std::result_of, which libc++ has removed.
target_compile_definitions(swimscope_beast INTERFACE BOOST_ASIO_HAS_STD_INVOKE_RESULT)
target_link_libraries(swimscope_session PRIVATE swimscope_beast)
set_source_files_properties(live/monitor/raft/http_response_parser.cpp PROPERTIES
  SKIP_UNITY_BUILD_INCLUSION ON)

# Embed the example programs that can join the demo cluster.
foreach(language py go)
  set(source ${PROJECT_SOURCE_DIR}/engine/node/library/examples/external_node/external_node.${language})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} external_node_${language})
endforeach()
configure_file(demo/example_sources.cpp.in example_sources.cpp @ONLY)
target_sources(swimscope_session PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/example_sources.cpp)
