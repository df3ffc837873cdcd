# The toolchain of the Clang presets: Clang with the standard library of the g++ on PATH. By itself,
# Clang selects the distribution's library, which on Debian 12 lacks <format>.
set(CMAKE_CXX_COMPILER clang++-22)

# CMake reads a toolchain file more than once.
if(NOT CMAKE_CXX_FLAGS MATCHES "--gcc-install-dir")
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE gcc_folder
    COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET gcc_folder PARENT_PATH gcc_folder)
  # The projects of tests/library receive only these flags, so the linker's option is among them.
  # ccache reorders the options, so --start-no-unused-arguments could not limit the exemption to it.
  string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc_folder} -Wl,-rpath,${gcc_folder}"
    " -Wno-unused-command-line-argument")
endif()
