#!/usr/bin/env python3
"""Usage: replay_cost.py BIN_DIRECTORY

Prints the CPU time and the peak memory of `swimscope-node replay` for encrypted captures."""

import os
import subprocess
import sys
import tempfile

KEY = "MDEyMzQ1Njc4OWFiY2RlZg=="


def measure(folder, packets):
    with tempfile.NamedTemporaryFile(suffix=".pcap") as capture:
        subprocess.run([f"{folder}/write_capture", str(packets)], stdout=capture, check=True)
        command = [f"{folder}/swimscope-node", "replay", capture.name, "--key", KEY, "--json"]
        replay = subprocess.Popen(command, stdout=subprocess.PIPE)
        messages = sum(b'"update":false' in line for line in replay.stdout)
        _, status, usage = os.wait4(replay.pid, 0)
    if status != 0:
        sys.exit("Cannot measure: replay failed")
    print(f"{packets:>9,} packets, {messages:>6,} messages: "
          f"{usage.ru_utime + usage.ru_stime:.1f} CPU seconds, {usage.ru_maxrss / 1000:.0f} MB")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    for count in (100_000, 1_000_000, 3_000_000):
        measure(sys.argv[1], count)
