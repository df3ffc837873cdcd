# swimscope-node-static: a second link of the objects and layers of swimscope-node, in which each
# third-party shared library is replaced by its static archive. The libraries are derived from the
# link dependencies of swimscope-node, so a new library needs no entry here.
include(CheckCXXSourceCompiles)
find_package(OpenSSL REQUIRED)
find_package(PkgConfig REQUIRED)

# Sets `layers` to the static libraries of this project that `target` links, directly or not, and
# `libraries` to the names of the third-party libraries ("z" for libz.so.1).
function(find_link_inputs target)
  set(pending ${target})
  # The static program omits libedit, and compiles the source of this library without it.
  set(visited swimscope_line_editor)
  set(layers "")
  set(libraries "")
  while(NOT pending STREQUAL "")
    list(POP_FRONT pending item)
    string(REGEX REPLACE "^\\$<LINK_ONLY:(.*)>$" "\\1" item "${item}")
    if(NOT item OR item IN_LIST visited)
      continue()
    endif()
    list(APPEND visited ${item})
    if(item MATCHES "^PkgConfig::(.+)")
      # These targets are visible only in their own directory, but the results are cached.
      list(APPEND libraries ${${CMAKE_MATCH_1}_LIBRARIES})
    elseif(TARGET ${item})
      get_target_property(type ${item} TYPE)
      get_target_property(is_imported ${item} IMPORTED)
      get_target_property(links ${item} LINK_LIBRARIES)
      get_target_property(interface_links ${item} INTERFACE_LINK_LIBRARIES)
      list(APPEND pending ${links} ${interface_links})
      if(is_imported AND NOT type STREQUAL INTERFACE_LIBRARY)
        get_target_property(location ${item} LOCATION)
        list(APPEND pending ${location})
      elseif(type STREQUAL STATIC_LIBRARY)
        list(APPEND layers ${item})
      endif()
    elseif(item MATCHES "/lib([^/]+)\\.(a|so[.0-9]*)$")
      list(APPEND libraries ${CMAKE_MATCH_1})
    elseif(item MATCHES "^-l(.+)")
      list(APPEND libraries ${CMAKE_MATCH_1})
    endif()
  endwhile()
  list(REMOVE_DUPLICATES libraries)
  return(PROPAGATE layers libraries)
endfunction()

# Sets `archives` to the static archives of the named libraries and of their private dependencies,
# and `missing` to the file names that were not found.
function(find_archives)
  set(names ${ARGN})
  set(archives "")
  set(missing "")
  foreach(name ${ARGN})
    pkg_search_module(SWIMSCOPE_STATIC_${name} QUIET lib${name} ${name})
    list(APPEND names ${SWIMSCOPE_STATIC_${name}_STATIC_LIBRARIES})
  endforeach()
  # pkg-config reports -l:libname.a as ":libname.a".
  list(TRANSFORM names REPLACE "^:lib(.+)\\.a$" "\\1")
  list(REMOVE_DUPLICATES names)
  # Only the D-Bus capture of libpcap needs these, and no_shared_libraries.cpp replaces it.
  list(REMOVE_ITEM names dbus-1 systemd)
  foreach(name ${names})
    unset(archive)
    find_library(archive lib${name}.a HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES} NO_CACHE)
    if(archive)
      list(APPEND archives ${archive})
    else()
      list(APPEND missing lib${name}.a)
    endif()
  endforeach()
  return(PROPAGATE archives missing)
endfunction()

find_link_inputs(swimscope-node)
find_archives(${libraries})
find_library(libc libc.a HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES} NO_CACHE)
if(NOT libc)
  list(APPEND missing libc.a)
endif()
if(missing)
  list(JOIN missing ", " missing)
  message(STATUS "Skipping swimscope-node-static: cannot find ${missing}")
  return()
endif()

add_executable(swimscope-node-static $<TARGET_OBJECTS:swimscope-node> no_shared_libraries.cpp
  ${PROJECT_SOURCE_DIR}/engine/programs/cli/terminal/line_editor.cpp)
set_target_properties(swimscope-node-static PROPERTIES UNITY_BUILD OFF)
swimscope_use_pch(standard swimscope-node-static)
add_dependencies(swimscope-node-static ${layers})
add_dependencies(swimscope_cli_programs swimscope-node-static)
# Linking the layers by file name omits their dependencies on shared libraries.
list(TRANSFORM layers REPLACE "(.+)" "$<TARGET_FILE:\\1>")
target_link_libraries(swimscope-node-static PRIVATE swimscope_build_flags
  -Wl,--start-group ${layers} ${archives} -Wl,--end-group)
target_include_directories(swimscope-node-static SYSTEM PRIVATE ${OPENSSL_INCLUDE_DIR})

# Address space randomization requires that all archives are position independent. That is the case
# if the distribution's compiler creates such code by default.
check_cxx_source_compiles("int main() { return __PIE__; }" SWIMSCOPE_HAS_DEFAULT_PIE)
target_link_options(swimscope-node-static PRIVATE
  $<IF:$<BOOL:${SWIMSCOPE_HAS_DEFAULT_PIE}>,-static-pie,-static> -pthread
  LINKER:--strip-all,--gc-sections,-z,relro,-z,now)

# With -static-libstdc++, which the Debian packages use, GCC would link libc dynamically.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_link_libraries(swimscope-node-static PRIVATE -nostdlib++ stdc++ m)
endif()

# A libstdc++ that was built for glibc before 2.34, such as that of conda-forge, has weak references
# to these functions. A static link would leave them null, and the first call would crash.
set(weak __cxa_thread_atexit_impl __pthread_key_create pthread_cond_broadcast pthread_cond_destroy
  pthread_cond_signal pthread_cond_wait pthread_create pthread_detach pthread_getspecific
  pthread_join pthread_key_create pthread_key_delete pthread_mutex_lock pthread_mutex_unlock
  pthread_once pthread_rwlock_rdlock pthread_rwlock_unlock pthread_rwlock_wrlock
  pthread_setspecific sched_yield)
list(TRANSFORM weak PREPEND LINKER:--undefined=)
target_link_options(swimscope-node-static PRIVATE ${weak})

# glibc emits a linker warning for every function that loads a shared library at run time. Replace
# such a function in no_shared_libraries.cpp.
file(STRINGS no_shared_libraries.cpp replaced REGEX "__wrap_")
list(TRANSFORM replaced REPLACE ".*__wrap_([a-z_0-9]+).*" "LINKER:--wrap=\\1")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS no_shared_libraries.cpp)
target_link_options(swimscope-node-static PRIVATE ${replaced}
  $<$<BOOL:${SWIMSCOPE_WERROR}>:LINKER:--fatal-warnings>)

# The programs search this path relative to their own directory, so it ignores LIBEXECDIR.
cmake_path(SET static_destination NORMALIZE ${CMAKE_INSTALL_BINDIR}/../libexec/swimscope)
install(TARGETS swimscope-node-static RUNTIME DESTINATION ${static_destination})
