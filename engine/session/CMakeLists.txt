# The generated code is a separate library, which exempts it from the project's warning flags.
add_library(swimscope_session_protobuf STATIC remote/proto/remote.proto)
target_link_libraries(swimscope_session_protobuf PUBLIC protobuf::libprotobuf-lite)
target_include_directories(swimscope_session_protobuf SYSTEM PUBLIC
  ${CMAKE_CURRENT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/remote/proto)
protobuf_generate(TARGET swimscope_session_protobuf LANGUAGE cpp
  IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR})

swimscope_add_layer(session LINKS swimscope_net swimscope_events swimscope_app_protocols swimscope_poller
                swimscope_capture swimscope_recording swimscope_logging)
target_link_libraries(swimscope_session PRIVATE swimscope_session_protobuf)
target_compile_definitions(swimscope_session PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")

# Embed the example programs that can join the demo cluster.
foreach(language py go)
  set(source ${PROJECT_SOURCE_DIR}/engine/library/examples/external_node/external_node.${language})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  file(READ ${source} external_node_${language})
endforeach()
configure_file(demo/example_sources.cpp.in example_sources.cpp @ONLY)
target_sources(swimscope_session PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/example_sources.cpp)
