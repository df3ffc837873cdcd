# The generated code is a separate library. This exempts it from the project's warning flags, and
# the private link hides its headers from other layers.
file(GLOB protos CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/proto/*.proto)
add_library(swimscope_protobuf STATIC ${protos})
target_link_libraries(swimscope_protobuf PUBLIC protobuf::libprotobuf)
target_include_directories(swimscope_protobuf SYSTEM PUBLIC
  ${CMAKE_CURRENT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/proto)
protobuf_generate(TARGET swimscope_protobuf LANGUAGE cpp IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR})

swimscope_add_layer(app_protocols LINKS swimscope_swim swimscope_payload)
target_link_libraries(swimscope_app_protocols PRIVATE swimscope_protobuf)
