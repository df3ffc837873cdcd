"""Compiles engine layers to a WebAssembly module. Zig caches each unit, so only changed ones are rebuilt."""

import os
import shlex
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
ENGINE = ROOT / "engine"
WORK = ROOT / "build/wasm"
ZIG_PREFIX = ROOT / "build/zig"

# These need files, threads or a native library. adapters.cpp replaces what the simulator calls.
NATIVE_SOURCES = ("common/base/base64_groups.cpp", "common/base/key_fingerprint.cpp", "common/base/key_parser.cpp",
                  "common/base/output_file.cpp", "common/base/redactor.cpp", "common/base/rewording.cpp",
                  "common/base/text_file.cpp", "node/wire/aes_gcm.cpp", "common/base/checksum.cpp",
                  "node/wire/snappy.cpp")
# The simulator needs only Serf's encoding. Other sources of that layer depend on Protobuf.
PARTIAL_LAYERS = {
    "node/app_protocols": ("member_role.cpp", "tags.cpp", "serf/serf_address_lookup.cpp",
                           "serf/serf_codec.cpp", "serf/serf_state_codec.cpp"),
    "payload": ("go_time.cpp", "json_scalars.cpp", "msgpack_json.cpp", "notation.cpp"),
}
# Like the native build, this sets no floating-point option, which could change the traces.
# Zig restores the function std::unexpected() of C++14, which collides with the class of C++23.
OPTIONS = ("-std=c++23", "-Os", "-s", "-mexec-model=reactor", "-Wl,-z,stack-size=1048576",
           "-U_LIBCPP_ENABLE_CXX17_REMOVED_UNEXPECTED_FUNCTIONS")


def write_unity_source(layer):
    patterns = PARTIAL_LAYERS.get(layer, ["**/*.cpp"])
    sources = sorted(path.relative_to(ENGINE).as_posix()
                     for pattern in patterns for path in (ENGINE / layer).glob(pattern))
    unit = WORK / f"{Path(layer).name}.cpp"
    unit.write_text("".join(f'#include "engine/{source}"\n'
                            for source in sources if source not in NATIVE_SOURCES), "utf-8")
    return unit


def link_json_headers():
    """Returns an include directory that has nlohmann/json, but not this host's C library."""
    found = subprocess.run(["pkg-config", "--cflags-only-I", "nlohmann_json"], stdout=subprocess.PIPE,
                           text=True, env={**os.environ, "PKG_CONFIG_ALLOW_SYSTEM_CFLAGS": "1"})
    if found.returncode != 0:
        raise SystemExit("Cannot find nlohmann/json: run packaging/install-deps")
    link = WORK / "include/nlohmann"
    link.parent.mkdir(exist_ok=True)
    link.unlink(missing_ok=True)
    link.symlink_to(Path(shlex.split(found.stdout)[0].removeprefix("-I"), "nlohmann"))
    return link.parent


def run_zig(command, *arguments):
    if subprocess.run([ZIG_PREFIX / "bin/zig", command, "-target", "wasm32-wasi", *arguments],
                      cwd=WORK).returncode != 0:
        raise SystemExit("Cannot build the WebAssembly module: see Zig's output above")


def build_module(main_source, layers):
    """Returns the module's bytes. `main_source` defines handleRequest() of exports.h."""
    WORK.mkdir(parents=True, exist_ok=True)
    output = WORK / f"{main_source.stem}.wasm"
    run_zig("build-obj", "-OReleaseSmall", "-femit-bin=primitives.o", HERE / "primitives.zig")
    run_zig("c++", *OPTIONS, "-I", ROOT, "-isystem", link_json_headers(), "-o", output, "primitives.o",
            main_source, HERE / "adapters.cpp", HERE / "exports.cpp", *map(write_unity_source, layers))
    return output.read_bytes()
