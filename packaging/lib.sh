# shellcheck shell=bash disable=SC2034
# Shared by the scripts in this directory; source it. Sets `root` and changes to that directory.
set -euo pipefail

caller_directory="$PWD"
script="$(cd "$(dirname "$0")" && pwd)/$(basename "$0")"
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
cd "$root"

# Lets a second checkout reuse the compiler cache, except for unity sources, which have absolute paths.
export CCACHE_BASEDIR="$root" CCACHE_NOHASHDIR=1
# Avoids a second preprocessor run on a cache miss.
export CCACHE_DEPEND=1
# Without these, ccache ignores every unit that uses a precompiled header.
export CCACHE_SLOPPINESS=pch_defines,time_macros

# Debian package names, valid for Debian 12 and 13. A name that ends in "?" is installed only if the
# release has such a package.
cli_build_packages=(
    binutils libc6-dev ninja-build ccache pkgconf
    libasio-dev libc-ares-dev libprotobuf-dev libprotoc-dev protobuf-compiler libsnappy-dev libssl-dev
    zlib1g-dev libcli11-dev libspdlog-dev libsqlite3-dev libzstd-dev libboost-dev libtomlplusplus-dev libyaml-dev
    nlohmann-json3-dev libpcap-dev
)
build_packages=(
    "${cli_build_packages[@]}"
    qt6-base-dev qt6-svg-dev qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools
    qtkeychain-qt6-dev libedit-dev mold
)
window_packages=('qt6-svg-plugins?' qt6-translations-l10n fonts-dejavu-core fonts-noto-cjk)
virtual_display_packages=(xvfb xauth)
# QtTest prints a backtrace after a crash only if gdb is installed.
test_packages=(
    "${build_packages[@]}" "${window_packages[@]}" "${virtual_display_packages[@]}"
    libgtest-dev libgmock-dev golang-go golang-github-hashicorp-memberlist-dev dbus-daemon gdb
    golang-google-protobuf-dev
    tmux
)
# Additional packages of `packaging/test --full`. The unpacked sshd needs libwrap0 and libwtmpdb0.
full_test_packages=(
    iproute2 nftables fonts-noto-core doxygen man-db fish zsh weston qt6-wayland
    openssh-client libwrap0 'libwtmpdb0?' tcpdump tshark
)
developer_packages=(clang-22 clang-tidy-22 libclang-rt-22-dev libbenchmark-dev)
# Installing these packages would start a service, so unpack_peers only unpacks them.
peer_packages=(serf prometheus 'promtool?' prometheus-alertmanager)

peers_prefix="$root/build/peers"
conda_prefix="$root/build/conda"
toolchain_prefix="$root/build/toolchain"
zig_prefix="$root/build/zig"
# The oldest supported versions, as in CMakeLists.txt and environment.yml.
gcc_version=16
cmake_version=4.4
python_version=3.15
# Zig's standard library changes with each minor version.
zig_version=0.15
# Further options of each call of configure.
configure_options=()

# Seconds between two lines of progress.
progress_interval=25
# Exit status of a test stage that this host cannot run.
skipped_status=77

log_step() { printf '== %s\n' "$*"; }

# Prints the comment at the top of the calling script.
print_help() { sed -n '2,/^source/s/^# \{0,1\}//p' "$script"; }

# has_option PATTERN ARGUMENT...: succeeds if an argument matches the regular expression.
has_option() {
    local argument
    for argument in "${@:2}"; do
        if [[ "$argument" =~ ^($1)(=|$) ]]; then
            return 0
        fi
    done
    return 1
}

fail() {
    printf '%s: %s\n' "$(basename "$0")" "$*" >&2
    exit 1
}

# run_quietly COMMAND...: shows that the command is running, but prints its output only if it fails.
run_quietly() {
    local log status=0
    log="$(mktemp)"
    "$@" 2>&1 | tee "$log" | condense_progress "" '^$.' . || status=1
    [ "$status" -eq 0 ] || cat "$log" >&2
    rm "$log"
    return "$status"
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

explained_purpose=""

# can_be_root PURPOSE: succeeds if as_root will work. Prints the purpose before it calls sudo.
can_be_root() {
    if [ "$(id -u)" -eq 0 ]; then
        return 0
    fi
    command -v sudo >/dev/null || return 1
    if [ "$1" != "$explained_purpose" ]; then
        log_step "Using sudo to $1"
        explained_purpose="$1"
    fi
    sudo true
}

can_install_missing() { can_be_root "install these packages with apt: ${missing[*]}"; }

uses_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

is_installed() {
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

apt_has_package() { apt-cache show "$1" 2>/dev/null | grep . >/dev/null; }

# find_missing NAME...: sets the array `missing` to the packages that must be installed.
find_missing() {
    local entry package
    missing=()
    for entry in "$@"; do
        package="${entry%\?}"
        if is_installed "$package" || [[ " ${missing[*]:-} " == *" $package "* ]]; then
            continue
        fi
        if [ "$entry" = "$package" ] || apt_has_package "$package"; then
            missing+=("$package")
        fi
    done
}

are_package_lists_current=no

# Updates apt's package lists once. A failure is only a warning, because one unreachable source
# fails the update although the other sources may have every package.
update_package_lists() {
    if [ "$are_package_lists_current" = no ]; then
        as_root apt-get update -qq || log_step "Cannot update all package lists; using the available ones"
        are_package_lists_current=yes
    fi
}

# need_packages NAME...: installs the missing Debian packages. Does nothing on a system without apt.
need_packages() {
    uses_apt || return 0
    find_missing "$@"
    [ "${#missing[@]}" -gt 0 ] || return 0
    can_install_missing ||
        fail "Cannot install packages without root or sudo. Run as root: apt-get install ${missing[*]}"
    update_package_lists
    find_missing "$@"
    log_step "Installing ${#missing[@]} packages: ${missing[*]}"
    run_quietly as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q \
        --no-install-recommends -o Dpkg::Use-Pty=0 "${missing[@]}" </dev/null ||
        fail "Cannot install the packages: see apt's output above"
}

# apt_can_supply NAME...: succeeds if the packages are installed or apt can install them, and if its
# Qt is recent enough. On a system with apt, a failure prints the reason.
apt_can_supply() {
    local qt
    uses_apt || return 1
    find_missing "$@"
    if [ "${#missing[@]}" -gt 0 ]; then
        if ! can_install_missing; then
            log_step "Cannot install these packages without root or sudo: ${missing[*]}"
            return 1
        fi
        update_package_lists
        if ! apt-get install --simulate "${missing[@]}" >/dev/null; then
            log_step "Cannot install these packages with apt: ${missing[*]}"
            return 1
        fi
    fi
    qt="$(LC_ALL=C apt-cache policy qt6-base-dev | awk '$1 == "Candidate:" { print $2 }')"
    if ! dpkg --compare-versions "${qt:-0}" ge 6.4; then
        log_step "Cannot use the Qt of apt: expected version 6.4 or later"
        return 1
    fi
}

# Debian's Alertmanager reads its templates from a fixed folder of /usr/share. This replaces that
# path in the program with one of the same length, and adds a script that opens the unpacked folder.
relocate_alertmanager() {
    local program="$peers_prefix/usr/bin/prometheus-alertmanager"
    local fixed=/usr/share/prometheus/alertmanager
    local moved=/proc/self/fd/9///////////////////
    LC_ALL=C sed "s|$fixed|$moved|g" "$program" >"$program.relocated"
    chmod +x "$program.relocated"
    printf '%s\n' '#!/bin/sh' \
        "exec \"\$0.relocated\" \"\$@\" 9<\"\${0%/usr/bin/*}$fixed\"" >"$program"
}

# unpack_peers NAME...: unpacks Debian packages in build/peers, where the tests find their programs.
# Needs no root. A package that cannot be downloaded is reported, and its tests are skipped.
unpack_peers() {
    local entry package download
    uses_apt || return 0
    for entry in "$@"; do
        package="${entry%\?}"
        download="$peers_prefix/packages/$package"
        if [ -e "$download/unpacked" ]; then
            continue
        fi
        if [ "$entry" != "$package" ] && ! apt_has_package "$package"; then
            continue
        fi
        log_step "Unpacking $package in build/peers"
        if ! download_package "$package" "$download"; then
            log_step "Cannot download $package: its tests need the program on PATH"
            continue
        fi
        dpkg-deb -x "$download"/*.deb "$peers_prefix"
        rm "$download"/*.deb
        if [ "$package" = prometheus-alertmanager ]; then
            relocate_alertmanager
        fi
        touch "$download/unpacked"
    done
}

# download_package NAME FOLDER: replaces the content of the folder with the package's file.
download_package() {
    rm -rf "$2"
    mkdir -p "$2"
    if (cd "$2" && apt-get download -qq "$1" 2>/dev/null); then
        return 0
    fi
    # Missing or outdated package lists are the usual cause.
    can_be_root "update apt's package lists" && update_package_lists &&
        (cd "$2" && run_quietly apt-get download -qq "$1")
}

micromamba_advice="Install micromamba, which needs no root, and run this command again: \
https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html"

# find_conda: prints the first installed program that creates conda environments.
find_conda() {
    local program
    # The variables name programs that an interactive shell reaches only through a function.
    for program in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do
        command -v "$program" && return
    done
    return 1
}

# install_from_conda NAME PREFIX PACKAGE...: replaces the folder PREFIX with a conda environment.
install_from_conda() {
    local conda
    conda="$(find_conda)" || fail "Cannot install $1 from conda-forge. $micromamba_advice"
    log_step "Installing $1 in $2"
    rm -rf "$2"
    run_quietly "$conda" create -q -y -p "$2" --override-channels -c conda-forge "${@:3}" </dev/null ||
        fail "Cannot install $1: see the output above"
}

# need_pypi_program NAME VERSION: installs the program in build/NAME-VERSION, and puts it on PATH.
need_pypi_program() {
    local prefix="$root/build/$1-$2"
    if [ ! -x "$prefix/bin/$1" ]; then
        log_step "Installing $1 in $prefix"
        run_quietly python3 -m venv "$prefix"
        run_quietly "$prefix/bin/python" -m pip install "$1==$2"
    fi
    PATH="$prefix/bin:$PATH"
}

# has_version MINIMUM COMMAND...: succeeds if the first number that the command prints is a version
# of at least MINIMUM.
has_version() {
    [[ "$("${@:2}" 2>/dev/null)" =~ [0-9]+(\.[0-9]+)* ]] &&
        printf '%s\n' "$1" "${BASH_REMATCH[0]}" | sort -C -V
}

has_system_toolchain() {
    has_version "$gcc_version" "${CXX:-c++}" -dumpversion &&
        has_version "$cmake_version" cmake --version &&
        has_version "$python_version" python3 --version
}

# Installs GCC, CMake and Python in toolchain_prefix, unless they are there. Its folder bin has only
# these programs, so that CMake finds the libraries of the system and not those of conda-forge. The
# folder also works under another path, such as in a Debian root.
install_toolchain() {
    local bin="$toolchain_prefix/bin" machine program
    if [ -x "$bin/c++" ]; then
        return
    fi
    machine="$(uname -m)"
    install_from_conda "GCC $gcc_version" "$toolchain_prefix/gcc" \
        "gxx_impl_linux-${machine#x86_}=$gcc_version"
    install_from_conda "CMake $cmake_version and Python $python_version" "$toolchain_prefix/tools" \
        "cmake=$cmake_version" "python=$python_version"
    # This file would make each program load the libraries of conda-forge, such as its zlib.
    rm -f "$toolchain_prefix"/gcc/lib/gcc/*/*/specs
    mkdir -p "$bin"
    for program in cmake ctest python3; do
        ln -sf "../tools/bin/$program" "$bin"
    done
    ln -sf "../gcc/bin/$machine-conda-linux-gnu-gcov" "$bin/gcov"
    ln -sf c++ "$bin/g++"
    install packaging/conda-gcc "$bin/c++"
}

# Provides the required GCC, CMake and Python on a system with apt, whose own packages may be too
# old. It prefers the tools on PATH.
need_toolchain() {
    if ! uses_apt || has_system_toolchain; then
        return
    fi
    if [ ! -x "$toolchain_prefix/bin/c++" ]; then
        log_step "Cannot use the tools on PATH: expected at least GCC $gcc_version," \
            "CMake $cmake_version and Python $python_version"
        install_toolchain
        # An existing build folder would keep its old compiler.
        rm -f build/*/CMakeCache.txt
    fi
    export PATH="$toolchain_prefix/bin:$PATH"
}

has_zig() { [[ "$("$zig_prefix/bin/zig" version 2>/dev/null)" == "$zig_version".* ]]; }

can_get_zig() { has_zig || find_conda >/dev/null; }

# Installs Zig from conda-forge in zig_prefix, unless that folder has the required version.
need_zig() {
    has_zig || install_from_conda "Zig $zig_version" "$zig_prefix" "zig=$zig_version"
}

# Creates the environment of environment.yml, unless it is current, and selects its programs.
use_conda_environment() {
    local conda answer
    if ! cmp -s packaging/environment.yml "$conda_prefix/environment.yml"; then
        conda="$(find_conda)" || fail "Cannot find GCC $gcc_version, Qt 6.4 or another dependency, and \
cannot install them with apt. $micromamba_advice
To use the system's packages instead, see docs/guides/install.md#from-source."
        if [ -t 0 ]; then
            read -r -p "Install the dependencies from conda-forge (about 2.5 GB)? [y/N] " answer
            [[ "$answer" == [yY]* ]] || fail "Cannot build: see docs/guides/install.md#from-source"
        fi
        log_step "Installing the dependencies from conda-forge in $conda_prefix (about 2.5 GB)"
        rm -rf "$conda_prefix" build/dev/CMakeCache.txt
        CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true \
            "$conda" env create -q -p "$conda_prefix" -f packaging/environment.yml </dev/null
        cp packaging/environment.yml "$conda_prefix"
    fi
    log_step "Using the dependencies in build/conda; delete that folder to use the system's"
    export PATH="$conda_prefix/bin:$PATH" CMAKE_PREFIX_PATH="$conda_prefix" CXX="$conda_prefix/bin/g++"
    # conda-forge has few static libraries.
    configure_options+=(-DSWIMSCOPE_STATIC=OFF)
}

# provide_dependencies NAME...: provides the named Debian packages or their equivalents for
# build/dev. It prefers apt, then whatever the system has if CMake accepts that, and then
# conda-forge. A conda environment stays in use until it is deleted, because another compiler would
# have to compile everything again.
provide_dependencies() {
    if [ -e "$conda_prefix/environment.yml" ]; then
        use_conda_environment
        return
    fi
    if grep -qsF "$conda_prefix/" build/dev/CMakeCache.txt; then
        rm build/dev/CMakeCache.txt
    fi
    if apt_can_supply "$@"; then
        need_toolchain
        need_packages "$@"
        return
    fi
    if ! command -v cmake >/dev/null; then
        log_step "Cannot use the installed packages: cmake is not installed"
        use_conda_environment
        return
    fi
    mkdir -p build
    # A separate tree keeps the options of a failed attempt out of the cache of build/dev.
    if ! cmake --preset dev -B build/probe "${configure_options[@]}" >build/probe.log 2>&1; then
        log_step "Cannot use the installed packages (see build/probe.log):"
        grep -m 1 -A 3 'CMake Error' build/probe.log || true
        use_conda_environment
    fi
}

# with_build_lock PRESET COMMAND...: runs the command while no other script changes build/PRESET.
# Two Ninja processes in one tree would overwrite each other's files.
with_build_lock() {
    mkdir -p "build/$1"
    (
        if command -v flock >/dev/null && ! flock --nonblock 9; then
            log_step "Waiting for another build in build/$1"
            flock 9
        fi
        "${@:2}"
    ) 9>"build/$1/build.lock"
}

# configure PRESET [-DNAME=VALUE ...]: prints CMake's output only on failure.
configure() {
    command -v cmake >/dev/null || fail "Cannot configure: cmake is not installed"
    log_step "Configuring build/$1"
    with_build_lock "$1" run_quietly cmake --preset "$@" "${configure_options[@]}" ||
        fail "Cannot configure build/$1: see CMake's output above"
}

cores() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1; }

proc=/proc
cgroups=/sys/fs/cgroup

# Prints the memory limits of this process in kB, one per line: the host's memory, and the limit of
# its cgroup and of each parent.
print_memory_limits() {
    local controllers path top file bytes
    [ -r "$proc/meminfo" ] || return 0
    awk '/^MemTotal:/ { print $2 }' "$proc/meminfo"
    [ -r "$proc/self/cgroup" ] || return 0
    while IFS=: read -r _ controllers path; do
        case "$controllers" in
            "") top="$cgroups" file=memory.max ;;
            memory) top="$cgroups/memory" file=memory.limit_in_bytes ;;
            *) continue ;;
        esac
        path="${path%/}/"
        while [ -n "$path" ]; do
            path="${path%/*}"
            bytes="$(cat "$top$path/$file" 2>/dev/null || true)"
            if [[ "$bytes" =~ ^[0-9]+$ ]]; then
                echo $((bytes / 1024))
            fi
        done
    done <"$proc/self/cgroup"
}

# Prints the number of parallel compiler jobs: CMAKE_BUILD_PARALLEL_LEVEL, or else one per core and
# at most one per 2 GB of memory.
compilers() {
    local jobs limit
    if [[ "${CMAKE_BUILD_PARALLEL_LEVEL:-}" =~ ^[1-9][0-9]*$ ]]; then
        echo "$CMAKE_BUILD_PARALLEL_LEVEL"
        return
    fi
    jobs="$(cores)"
    for limit in $(print_memory_limits); do
        if ((limit / 1900000 < jobs)); then
            jobs=$((limit / 1900000))
        fi
    done
    echo $((jobs > 1 ? jobs : 1))
}

# condense_progress NOUN PATTERN [IGNORED_PATTERN]: copies its input, but replaces the lines that
# match PATTERN with one line per progress_interval, also while the input is silent. The pattern's
# first two groups are the numbers of finished and of all items.
condense_progress() {
    local line="" part status progress="Still running" started=$SECONDS reported=$SECONDS
    while true; do
        if ((SECONDS - reported >= progress_interval)); then
            reported=$SECONDS
            echo "   $progress after $((SECONDS - started)) s"
        fi
        status=0
        IFS= read -r -t 1 part || status=$?
        line+="$part"
        if ((status > 128)); then
            continue # The rest of the line has not arrived.
        fi
        if [[ "$line" =~ $2 ]]; then
            progress="${BASH_REMATCH[1]} of ${BASH_REMATCH[2]} $1"
        elif [ -n "$line" ] && { [ -z "${3:-}" ] || ! [[ "$line" =~ $3 ]]; }; then
            printf '%s\n' "$line"
        fi
        ((status == 0)) || return 0
        line=""
    done
}

# Ninja's own status line does not change while a large unit compiles, which can take minutes.
run_ninja() {
    NINJA_STATUS='[%f/%t %es] ' ninja "$@" |
        condense_progress steps '^\[([0-9]+)/([0-9]+) ' '^ninja: (Entering|no work)|^-- '
}

# build PRESET [TARGET ...]
build() {
    local preset="$1" started=$SECONDS
    shift
    log_step "Building ${*:-everything} in build/$preset"
    with_build_lock "$preset" run_ninja -C "build/$preset" -j "$(compilers)" "$@"
    log_step "Built in $((SECONDS - started)) s"
}

# Prints the code name of this system's Debian release, or "stable" on another distribution.
debian_suite() (
    source /etc/os-release
    if [ "$ID" = debian ]; then echo "${VERSION_CODENAME:-stable}"; else echo stable; fi
)

# in_fresh_debian SUITE COMMAND [MMDEBSTRAP_OPTION ...]: runs the shell command in a copy of the sources
# inside a temporary minimal Debian root, which also gets this host's micromamba. Only the compiler cache
# is kept between runs, in build/ccache-SUITE.
in_fresh_debian() {
    local work cache="$root/build/ccache-$1" status=0
    local micromamba certificates=/etc/ssl/certs/ca-certificates.crt
    micromamba="$(command -v micromamba)" || fail "Cannot create a Debian root. $micromamba_advice"
    need_packages mmdebstrap mount
    mkdir -p "$cache"
    work="$(mktemp -d)"
    tar -c -f "$work/sources.tar" --exclude=./build --exclude=./.git .
    # The subshell removes this host's settings, which may name paths that the new root lacks.
    (
        unset DISPLAY WAYLAND_DISPLAY "${!SWIMSCOPE_@}" "${!CCACHE_@}" "${!XDG_@}"
        export FRESH_COMMAND="$2"
        mmdebstrap --quiet --variant=apt --format=null --include=ca-certificates "${@:3}" \
            --customize-hook="upload $certificates $certificates" \
            --customize-hook="copy-in '$micromamba' /usr/bin" \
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
