# The generated code is a separate library. This exempts it from the project's warning flags, and
# the private link hides its headers from other layers.
find_package(Protobuf REQUIRED)
file(GLOB protos CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.proto)
add_library(swimscope_protobuf STATIC ${protos})
target_link_libraries(swimscope_protobuf PUBLIC protobuf::libprotobuf-lite)
target_include_directories(swimscope_protobuf SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
protobuf_generate(TARGET swimscope_protobuf LANGUAGE cpp)

swimscope_add_layer(proto LINKS swimscope_base)
target_link_libraries(swimscope_proto PRIVATE swimscope_protobuf)
