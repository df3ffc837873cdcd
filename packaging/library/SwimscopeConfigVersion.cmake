# Accepts a request for this version, or for an earlier one whose programs still compile.
include(${CMAKE_CURRENT_LIST_DIR}/SwimscopeAnyNewerVersion.cmake)

# Raise this version in each release that changes the high-level API incompatibly. A range lists
# the versions that the program supports, so it needs no such check.
if(NOT PACKAGE_FIND_VERSION_RANGE AND PACKAGE_FIND_VERSION VERSION_LESS 0.8)
  set(PACKAGE_VERSION_COMPATIBLE FALSE)
endif()
