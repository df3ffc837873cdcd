# Shared by the scripts in this directory; source it. Sets `root` and changes to that directory.
set -euo pipefail

root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
cd "$root"

# Lets a second checkout reuse the compiler cache of the first one.
export CCACHE_BASEDIR="$root" CCACHE_NOHASHDIR=1
# Avoids a second preprocessor run on a cache miss.
export CCACHE_DEPEND=1

# Debian package names, valid for Debian 12 and 13. A name that ends in "?" is installed only if the
# release has such a package.
cli_build_packages=(
    g++ cmake ninja-build ccache pkgconf
    libasio-dev libc-ares-dev libprotobuf-dev protobuf-compiler libsnappy-dev libssl-dev zlib1g-dev
    libcli11-dev libspdlog-dev libsqlite3-dev libzstd-dev libboost-dev libtomlplusplus-dev
    nlohmann-json3-dev
)
build_packages=(
    "${cli_build_packages[@]}"
    qt6-base-dev qt6-svg-dev qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools
    qtkeychain-qt6-dev
)
window_packages=('qt6-svg-plugins?' qt6-translations-l10n fonts-dejavu-core fonts-noto-cjk)
virtual_display_packages=(xvfb xauth)
# QtTest prints a backtrace after a crash only if gdb is installed.
test_packages=(
    "${build_packages[@]}" "${window_packages[@]}" "${virtual_display_packages[@]}"
    libgtest-dev libgmock-dev python3 fonts-noto-core
    serf prometheus prometheus-alertmanager golang-go golang-github-hashicorp-memberlist-dev
    iproute2 nftables dbus-daemon doxygen man-db fish zsh gdb mold weston qt6-wayland
)
developer_packages=(openssh-server clang clang-tidy clang-format libclang-rt-dev libbenchmark-dev mold)

conda_prefix="$root/build/conda"
# Further options of each call of configure.
configure_options=()

# Exit status of a test stage that this host cannot run.
skipped_status=77

log_step() { printf '== %s\n' "$*"; }

fail() {
    printf '%s: %s\n' "$(basename "$0")" "$*" >&2
    exit 1
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

can_be_root() { [ "$(id -u)" -eq 0 ] || { command -v sudo >/dev/null && sudo true; }; }

uses_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

is_installed() {
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

# find_missing NAME...: sets the array `missing` to the packages that must be installed.
find_missing() {
    local entry package
    missing=()
    for entry in "$@"; do
        package="${entry%\?}"
        if ! is_installed "$package" && [[ " ${missing[*]:-} " != *" $package "* ]] &&
            { [ "$entry" = "$package" ] || apt-cache show "$package" 2>/dev/null | grep . >/dev/null; }; then
            missing+=("$package")
        fi
    done
}

# need_packages NAME...: installs the missing Debian packages. Does nothing on a system without apt.
need_packages() {
    uses_apt || return 0
    find_missing "$@"
    [ "${#missing[@]}" -gt 0 ] || return 0
    can_be_root ||
        fail "Cannot install packages without root or sudo. Run as root: apt-get install ${missing[*]}"
    as_root apt-get update -qq
    find_missing "$@"
    log_step "Installing ${#missing[@]} packages: ${missing[*]}"
    forbid_service_starts
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
        -o Dpkg::Use-Pty=0 "${missing[@]}" </dev/null |
        { grep -E '^(Need to get|Setting up|E:)' || true; }
    allow_service_starts
    keep_services_off
}

# apt_can_supply NAME...: succeeds if the packages are installed or apt can install them, and if its
# Qt is recent enough. Releases with such a Qt also have a recent compiler and CMake.
apt_can_supply() {
    local qt
    uses_apt || return 1
    find_missing "$@"
    if [ "${#missing[@]}" -gt 0 ]; then
        can_be_root && as_root apt-get update -qq &&
            apt-get install --simulate "${missing[@]}" >/dev/null 2>&1 || return 1
    fi
    qt="$(LC_ALL=C apt-cache policy qt6-base-dev | awk '$1 == "Candidate:" { print $2 }')"
    dpkg --compare-versions "${qt:-0}" ge 6.4
}

# find_conda: prints the first installed program that creates conda environments.
find_conda() {
    local program
    # The variables name programs that an interactive shell reaches only through a function.
    for program in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do
        command -v "$program" && return
    done
    return 1
}

# Creates the environment of environment.yml, unless it is current, and selects its programs.
use_conda_environment() {
    local conda
    if ! cmp -s packaging/environment.yml "$conda_prefix/environment.yml"; then
        conda="$(find_conda)" || fail "Cannot find a C++20 compiler, Qt 6.4 or another dependency, and \
cannot install them with apt. Install micromamba, which needs no root, and run this command again: \
https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html
To use the system's packages instead, see docs/guides/install.md#from-source."
        log_step "Installing the dependencies from conda-forge in $conda_prefix (about 2.5 GB)"
        rm -rf "$conda_prefix" build/{dev,release}/CMakeCache.txt
        CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true \
            "$conda" env create -q -p "$conda_prefix" -f packaging/environment.yml </dev/null
        cp packaging/environment.yml "$conda_prefix"
    fi
    export PATH="$conda_prefix/bin:$PATH" CMAKE_PREFIX_PATH="$conda_prefix" CXX="$conda_prefix/bin/g++"
    # The newest compiler may have new warnings, and conda-forge has few static libraries.
    configure_options+=(-DSWIMSCOPE_WERROR=OFF -DSWIMSCOPE_STATIC=OFF)
}

# provide_dependencies PRESET NAME...: provides the named Debian packages or their equivalents. It
# prefers apt, then whatever the system has if CMake accepts that, and then conda-forge. A conda
# environment stays in use until it is deleted.
provide_dependencies() {
    local preset="$1"
    shift
    if [ -e "$conda_prefix/environment.yml" ]; then
        use_conda_environment
    elif apt_can_supply "$@"; then
        need_packages "$@"
    elif ! cmake --preset "$preset" "${configure_options[@]}" >/dev/null 2>&1; then
        use_conda_environment
    fi
}

# The Serf, Prometheus, Alertmanager and OpenSSH packages install a service. The tests start
# their own peers, so these services stay stopped and disabled.
policy=/usr/sbin/policy-rc.d
policy_was_created=no

forbid_service_starts() {
    if [ ! -e "$policy" ]; then
        trap allow_service_starts EXIT
        policy_was_created=yes
        printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null
        as_root chmod 755 "$policy"
    fi
}

allow_service_starts() {
    if [ "$policy_was_created" = yes ]; then
        policy_was_created=no
        as_root rm -f "$policy"
    fi
}

keep_services_off() {
    local service
    for service in serf prometheus prometheus-alertmanager openssh-server; do
        if [[ " ${missing[*]} " == *" $service "* ]] && command -v systemctl >/dev/null; then
            as_root systemctl --quiet disable "${service/openssh-server/ssh}.service" >/dev/null 2>&1 || true
        fi
    done
}

# configure PRESET [-DNAME=VALUE ...]: prints CMake's output only on failure.
configure() {
    local output
    command -v cmake >/dev/null || fail "Cannot configure: cmake is not installed"
    log_step "Configuring build/$1"
    if ! output="$(cmake --preset "$@" "${configure_options[@]}" 2>&1)"; then
        printf '%s\n' "$output" >&2
        fail "Cannot configure build/$1: see CMake's output above"
    fi
}

cores() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1; }

# Prints the number of parallel compiler jobs: one per core, limited to one per 2 GB of memory.
compilers() {
    local fit
    fit="$(awk '/^MemTotal:/ { print int($2 / 1900000) }' /proc/meminfo 2>/dev/null || true)"
    fit="${fit:-$(cores)}"
    echo $((fit < 1 ? 1 : fit < $(cores) ? fit : $(cores)))
}

# build PRESET [TARGET ...]
build() {
    local preset="$1" started=$SECONDS
    shift
    log_step "Building build/$preset ${*:-}"
    NINJA_STATUS='[%f/%t %es] ' ninja -C "build/$preset" -j "$(compilers)" "$@"
    log_step "Built build/$preset in $((SECONDS - started)) s"
}

# Prints the code name of this system's Debian release, or "stable" on another distribution.
debian_suite() (
    source /etc/os-release
    if [ "$ID" = debian ]; then echo "${VERSION_CODENAME:-stable}"; else echo stable; fi
)

# in_fresh_debian SUITE COMMAND [MMDEBSTRAP_OPTION ...]: runs the shell command in a copy of the sources
# inside a temporary minimal Debian root. Only the compiler cache is kept between runs, in build/ccache-SUITE.
in_fresh_debian() {
    local work cache="$root/build/ccache-$1" status=0
    need_packages mmdebstrap mount
    mkdir -p "$cache"
    work="$(mktemp -d)"
    tar -c -f "$work/sources.tar" --exclude=./build --exclude=./.git .
    # The subshell removes this host's settings, which may name paths that the new root lacks.
    (
        unset DISPLAY WAYLAND_DISPLAY "${!SWIMSCOPE_@}" "${!CCACHE_@}" "${!XDG_@}"
        export FRESH_COMMAND="$2"
        mmdebstrap --quiet --variant=apt --format=null "${@:3}" \
            --customize-hook='mkdir "$1/src" "$1/ccache"' \
            --customize-hook="tar-in '$work/sources.tar' /src" \
            --customize-hook="sync-in '$cache' /ccache" \
            --customize-hook='HOME=/root CCACHE_DIR=/ccache chroot "$1" \
                bash -ec "cd /src; $FRESH_COMMAND" >&2 || touch "$1/src/failed"' \
            --customize-hook="sync-out /ccache '$cache'" \
            --customize-hook='test ! -e "$1/src/failed"' \
            "$1"
    ) || status=$?
    rm -r "$work"
    return "$status"
}
