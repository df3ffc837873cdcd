# Both libraries are used header-only, so they add no dependency at run time.
find_path(SWIMSCOPE_TOML_INCLUDE_DIR toml++/toml.h)
find_path(SWIMSCOPE_BEAST_INCLUDE_DIR boost/beast/http/parser.hpp)
if(NOT SWIMSCOPE_TOML_INCLUDE_DIR OR NOT SWIMSCOPE_BEAST_INCLUDE_DIR)
  message(FATAL_ERROR "Cannot find the headers of toml++ and Boost.Beast (libtomlplusplus-dev and "
    "libboost-dev in Debian). Install them, or set SWIMSCOPE_TOML_INCLUDE_DIR and "
    "SWIMSCOPE_BEAST_INCLUDE_DIR.")
endif()

swimscope_add_layer(service LINKS swimscope_session)
target_include_directories(swimscope_service SYSTEM PRIVATE
  ${SWIMSCOPE_TOML_INCLUDE_DIR} ${SWIMSCOPE_BEAST_INCLUDE_DIR})
target_compile_definitions(swimscope_service PRIVATE SWIMSCOPE_VERSION="${PROJECT_VERSION}")
# Boost 1.74 otherwise uses std::result_of, which libc++ has removed.
target_compile_definitions(swimscope_service PRIVATE BOOST_ASIO_HAS_STD_INVOKE_RESULT)

# The two libraries are slow to compile, so the files that use them have their own unity units.
get_target_property(sources swimscope_service SOURCES)
set_target_properties(swimscope_service PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP service)
set_source_files_properties(config.cpp PROPERTIES UNITY_GROUP toml)
set_source_files_properties(http_parser.cpp PROPERTIES UNITY_GROUP beast)
