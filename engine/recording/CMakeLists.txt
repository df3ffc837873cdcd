find_package(SQLite3 3.36 REQUIRED)
pkg_check_modules(SWIMSCOPE_ZSTD REQUIRED IMPORTED_TARGET libzstd)

swimscope_add_layer(recording LINKS swimscope_events)
target_link_libraries(swimscope_recording PRIVATE SQLite::SQLite3 PkgConfig::SWIMSCOPE_ZSTD)
