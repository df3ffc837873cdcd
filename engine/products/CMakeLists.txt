# See engine/node/app_protocols/CMakeLists.txt for why the generated code is a separate library.
file(GLOB_RECURSE protos CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.proto)
add_library(swimscope_products_protobuf STATIC ${protos})
target_link_libraries(swimscope_products_protobuf PUBLIC protobuf::libprotobuf)
target_include_directories(swimscope_products_protobuf SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
protobuf_generate(TARGET swimscope_products_protobuf LANGUAGE cpp
  IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR})

swimscope_add_layer(products LINKS swimscope_diagnosis)
target_link_libraries(swimscope_products PRIVATE swimscope_products_protobuf)
