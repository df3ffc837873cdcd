# The public library: the objects of its layers, the API headers (engine/node/library/cluster.h,
# channel.h and node.h), and every header that these include.
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)
find_package(OpenSSL REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Snappy REQUIRED)
find_package(Threads REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(SWIMSCOPE_CARES REQUIRED IMPORTED_TARGET libcares>=1.18)

set(layers platform base msgpack io wire swim net library)
set(include ${PROJECT_BINARY_DIR}/include)

# The static library may be linked into a plugin.
foreach(layer ${layers})
  set_target_properties(swimscope_${layer} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  target_compile_options(swimscope_${layer} PRIVATE -fno-semantic-interposition)
endforeach()

set(objects ${layers})
list(TRANSFORM objects REPLACE "(.+)" "$<TARGET_OBJECTS:swimscope_\\1>")
add_library(swimscope_public_library ${objects})
add_library(Swimscope::cluster ALIAS swimscope_public_library)
# Increment SOVERSION on every ABI change.
set_target_properties(swimscope_public_library PROPERTIES OUTPUT_NAME swimscope EXPORT_NAME cluster
  VERSION ${PROJECT_VERSION} SOVERSION 6 LINKER_LANGUAGE CXX)
target_compile_features(swimscope_public_library INTERFACE cxx_std_23)
target_include_directories(swimscope_public_library INTERFACE
  $<BUILD_INTERFACE:${include}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_link_libraries(swimscope_public_library PRIVATE
  OpenSSL::Crypto PkgConfig::SWIMSCOPE_CARES Snappy::snappy ZLIB::ZLIB Threads::Threads)

get_target_property(type swimscope_public_library TYPE)
if(type STREQUAL SHARED_LIBRARY AND NOT APPLE)
  set(exports ${CMAKE_CURRENT_SOURCE_DIR}/exports.map)
  target_link_options(swimscope_public_library PRIVATE
    -Wl,--version-script=${exports} -Wl,-Bsymbolic-functions -Wl,--no-undefined)
  set_target_properties(swimscope_public_library PROPERTIES LINK_DEPENDS ${exports})
endif()

add_library(swimscope_node_api INTERFACE)
add_library(Swimscope::node ALIAS swimscope_node_api)
set_target_properties(swimscope_node_api PROPERTIES EXPORT_NAME node)
target_link_libraries(swimscope_node_api INTERFACE swimscope_public_library)

set(headers)
foreach(layer ${layers})
  get_target_property(found swimscope_${layer} SOURCES)
  list(FILTER found INCLUDE REGEX "[.]h$")
  list(APPEND headers ${found})
endforeach()
configure_file(version.h.in ${include}/swimscope/version.h @ONLY)
add_custom_command(OUTPUT ${include}/written
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DINCLUDE=${include}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/write_headers.cmake
  DEPENDS ${headers} write_headers.cmake
  COMMENT "Writing the library's headers" VERBATIM)
add_custom_target(swimscope_headers DEPENDS ${include}/written)
add_dependencies(swimscope_public_library swimscope_headers)

if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

find_program(SWIMSCOPE_DOXYGEN doxygen)
if(SWIMSCOPE_DOXYGEN)
  set(reference ${PROJECT_BINARY_DIR}/reference)
  configure_file(Doxyfile.in Doxyfile @ONLY)
  add_custom_target(swimscope_reference
    COMMAND ${CMAKE_COMMAND} -E make_directory ${reference}
    COMMAND ${SWIMSCOPE_DOXYGEN} ${CMAKE_CURRENT_BINARY_DIR}/Doxyfile
    COMMENT "Writing the library's reference" VERBATIM)
  add_dependencies(swimscope_reference swimscope_headers)
endif()

set(cmake_files ${CMAKE_INSTALL_LIBDIR}/cmake/Swimscope)
install(TARGETS swimscope_public_library swimscope_node_api EXPORT SwimscopeTargets
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library NAMELINK_COMPONENT development
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development)
install(EXPORT SwimscopeTargets NAMESPACE Swimscope:: DESTINATION ${cmake_files}
  COMPONENT development)
install(DIRECTORY ${include}/swimscope DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}
  COMPONENT development)
configure_package_config_file(SwimscopeConfig.cmake.in SwimscopeConfig.cmake
  INSTALL_DESTINATION ${cmake_files} NO_SET_AND_CHECK_MACRO)
write_basic_package_version_file(SwimscopeAnyNewerVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/SwimscopeConfig.cmake
  ${CMAKE_CURRENT_BINARY_DIR}/SwimscopeAnyNewerVersion.cmake SwimscopeConfigVersion.cmake
  DESTINATION ${cmake_files} COMPONENT development)
