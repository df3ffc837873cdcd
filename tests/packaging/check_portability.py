"""Usage: check_portability.py BUILD_DIRECTORY ZIG_PREFIX JOBS

Checks the syntax of all sources with libc++, and of the engine and its tests for macOS on arm64.
It links and runs nothing. The build directory must be a finished unity build, which provides the generated sources.
"""
import json
import re
import shlex
import subprocess
import sys
import sysconfig
import tempfile
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from pathlib import Path

# The floating-point std::to_chars() of libc++ needs macOS 13.3.
MACOS_VERSION = "13.3"
SYSTEM_HEADERS = [Path("/usr/include", sysconfig.get_config_var("MULTIARCH")), Path("/usr/include")]
THIRD_PARTY_HEADERS = ("asio", "boost", "CLI", "toml++", "nlohmann", "spdlog", "fmt", "google", "histedit.h",
                       "snappy*.h", "sqlite3.h", "zstd*.h", "zlib.h", "zconf.h", "ares*.h", "openssl/*",
                       "pcap", "yaml.h", "gtest", "gmock")


def link_third_party_headers(folder):
    """Makes the libraries' headers available without those of glibc."""
    (folder / "openssl").mkdir()
    for system in SYSTEM_HEADERS:
        for pattern in THIRD_PARTY_HEADERS:
            for header in system.glob(pattern):
                (folder / header.relative_to(system)).symlink_to(header)


def patch_asio(folder):
    """Adds an include that Asio 1.22 of Debian 12 lacks. Since C++23, libc++ no longer supplies it indirectly."""
    header = folder / "asio/detail/config.hpp"
    header.parent.mkdir(parents=True)
    header.write_text("#include <exception>\n#include_next <asio/detail/config.hpp>\n", "utf-8")


def make_compiler(prefix, target, clang_target, headers):
    """Zig's own driver lacks -fsyntax-only, so this calls its Clang with the same libc++ macros."""
    zig, library = prefix / "bin/zig", prefix / "lib/zig"
    with tempfile.NamedTemporaryFile(suffix=".cpp") as empty:
        plan = subprocess.run([zig, "c++", "-target", target, "-###", "-c", empty.name],
                              cwd=Path(empty.name).parent, capture_output=True, text=True).stderr
    command = [zig, "clang", "-x", "c++", "-target", clang_target, "-nostdinc", "-fsyntax-only", "-w"]
    command += [f"-D{macro}" for macro in re.findall(r"_LIBCPP[\w=]+", plan)]
    # That function of C++14 collides with the class std::unexpected.
    command.append("-U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS")
    for folder in ("libcxx/include", "libcxxabi/include", "include", *headers):
        command += ["-isystem", library / folder]
    return command


def select_options(command):
    """Returns the options that affect the syntax."""
    words = shlex.split(command)
    return [word for previous, word in pairwise(words)
            if word.startswith(("-D", "-I", "-isystem", "-std", "-fPIC")) or previous == "-isystem"]


def check(job):
    system, compiler, unit = job
    done = subprocess.run([*compiler, *select_options(unit["command"]), unit["file"]],
                          capture_output=True, text=True)
    print(f"{system}: {'FAILED' if done.returncode else 'passed'}: {unit['file']}\n{done.stderr}",
          end="", flush=True)
    return done.returncode == 0


def main(build, prefix, jobs):
    build, prefix = Path(build).resolve(), Path(prefix).resolve()
    units = json.loads((build / "compile_commands.json").read_text("utf-8"))
    units = [unit for unit in units if Path(unit["file"]).exists()]
    # The test programs of the engine's layers are the targets of tests/CMakeLists.txt.
    engine = [unit for unit in units if re.search(r" -o (engine|tests/CMakeFiles)/", unit["command"])]
    if not any("/Unity/" in unit["file"] for unit in engine):
        sys.exit(f"Invalid build directory {build}: expected a unity build")
    with tempfile.TemporaryDirectory() as third_party, tempfile.TemporaryDirectory() as patches:
        link_third_party_headers(Path(third_party))
        patch_asio(Path(patches))
        machine = sysconfig.get_config_var("MULTIARCH")
        linux = make_compiler(prefix, machine, machine, [patches, *SYSTEM_HEADERS])
        macos = make_compiler(prefix, f"aarch64-macos.{MACOS_VERSION}",
                              f"arm64-apple-macos{MACOS_VERSION}",
                              ["libc/include/any-macos-any", "libc/include/any-darwin-any", patches, third_party])
        checks = [("macOS", macos, unit) for unit in engine] + [("libc++", linux, unit) for unit in units]
        with ThreadPoolExecutor(int(jobs)) as pool:
            return 0 if all(list(pool.map(check, checks))) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
