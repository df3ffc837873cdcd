# shellcheck shell=bash
# Shared by the try-* scripts, which packaging/release runs; source it.
set -euo pipefail
trap 'echo "$(basename "$0"):$LINENO: Check failed: $BASH_COMMAND" >&2' ERR

fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

# start_and_wait_for TEXT COMMAND...: starts the command in the background, and returns after it has
# printed the text. The command ends with the script's PID namespace.
start_and_wait_for() {
    local pipe output
    pipe="$(mktemp -u -p .)"
    mkfifo "$pipe"
    "${@:2}" >"$pipe" &
    exec {output}<"$pipe"
    timeout 60 grep -m 1 "$1" <&"$output"
}

# start_peer CLI [OPTION ...]: starts a node at 127.0.0.1:7946.
start_peer() { start_and_wait_for listening "$@" --name peer --bind 127.0.0.1:7946; }
