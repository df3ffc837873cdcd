# toml++ is used header-only, so it adds no dependency at run time.
find_path(SWIMSCOPE_TOML_INCLUDE_DIR toml++/toml.h)
if(NOT SWIMSCOPE_TOML_INCLUDE_DIR)
  message(FATAL_ERROR "Cannot find the headers of toml++ (libtomlplusplus-dev in Debian). Install "
    "them, or set SWIMSCOPE_TOML_INCLUDE_DIR.")
endif()

swimscope_add_layer(service LINKS swimscope_session)
target_include_directories(swimscope_service SYSTEM PRIVATE ${SWIMSCOPE_TOML_INCLUDE_DIR})
target_compile_definitions(swimscope_service PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
target_link_libraries(swimscope_service PRIVATE swimscope_beast)

# The two libraries are slow to compile, so the files that use them have their own unity units.
get_target_property(sources swimscope_service SOURCES)
set_target_properties(swimscope_service PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP service)
set_source_files_properties(config.cpp PROPERTIES UNITY_GROUP toml)
set_source_files_properties(http_parser.cpp PROPERTIES UNITY_GROUP beast)
