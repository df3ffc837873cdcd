find_package(SQLite3 3.40.1 REQUIRED)

# The generated code is a separate library, which exempts it from the project's warning flags.
add_library(swimscope_recording_protobuf STATIC proto/recording.proto)
target_link_libraries(swimscope_recording_protobuf PUBLIC protobuf::libprotobuf)
target_include_directories(swimscope_recording_protobuf SYSTEM PUBLIC
  ${CMAKE_CURRENT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/proto)
protobuf_generate(TARGET swimscope_recording_protobuf LANGUAGE cpp
  IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR})

swimscope_add_layer(recording LINKS swimscope_events)
target_compile_definitions(swimscope_recording PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
target_link_libraries(swimscope_recording PRIVATE SQLite3::SQLite3 PkgConfig::SWIMSCOPE_ZSTD
  swimscope_recording_protobuf)
