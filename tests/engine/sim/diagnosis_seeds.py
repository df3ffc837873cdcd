#!/usr/bin/env python3
"""Checks the diagnosis against simulated incidents.

    diagnosis_seeds.py NODE ROOT --fixed    Compare fixed incidents with diagnosis_seeds.txt
    diagnosis_seeds.py NODE ROOT --random   Run incidents with random seeds for one minute
    diagnosis_seeds.py NODE ROOT --write    Regenerate the likelihood table and diagnosis_seeds.txt

--fixed runs the same incidents for every cause and contact level. It fails if a cause is ranked
first less often than in the stored result, or if harmful advice or false health reports increase.
It then repeats the regression incidents in diagnosis_incidents.txt.

--random prints its first seed; set SWIMSCOPE_SEED to repeat a run. It fails on harmful advice, a
crash or a timeout, and if the rate of false health reports exceeds SILENT.
"""

import json
import os
import pathlib
import random
import subprocess
import sys
import time

LEVELS = ("peek", "tap", "join")
FIXED = 5
RANDOM_SECONDS = 60
TIMEOUT_SECONDS = 300
# Maximum rate of false health reports. The measured rate is below 0.001.
SILENT = 0.005
FOLDER = "tests/engine/sim"


def study(node, *options):
    """Returns the study's JSON result. Exits the test if the study crashes or times out."""
    command = [node, "study", "diagnosis", "--json", *map(str, options)]
    try:
        run = subprocess.run(command, capture_output=True, text=True, check=False,
                             timeout=TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired:
        sys.exit(f"{' '.join(command)}: timed out after {TIMEOUT_SECONDS} s")
    if run.returncode not in (0, 1):
        sys.exit(f"{' '.join(command)}: exited with {run.returncode}\n{run.stderr}")
    return json.loads(run.stdout)


def measure(node):
    """Returns (ranked first, harmful advice, false health reports) by (mode, cause)."""
    return {
        (level, cause): (round(score["namedFirst"] * score["incidents"]), score["harmfulAdvice"],
                         score["silentlyHealthy"])
        for level in LEVELS
        for cause, score in sorted(study(node, "--contact", level, "--each", FIXED)
                                   ["byCause"].items())
    }


def read(path):
    lines = path.read_text().splitlines()
    return [line.split() for line in lines if line[:1] not in ("", "#")]


def learn(node, root):
    """Regenerates the likelihood table, which is compiled into the program."""
    learnt = pathlib.Path(root) / "engine/diagnosis/learnt_likelihood.inc"
    table = subprocess.run([node, "study", "diagnosis", "--learn"], stdout=subprocess.PIPE,
                           text=True, check=True).stdout
    if table != learnt.read_text():
        learnt.write_text(table)
        print(f"{learnt} has changed: rebuild, then run this command again")


def write(stored, scores):
    lines = ["# Made by: python3 tests/engine/sim/diagnosis_seeds.py build/dev/bin/swimscope-node . --write",
             f"# Level, cause, named first of {FIXED}, harmful advice, silently healthy."]
    lines += [" ".join(map(str, key + score)) for key, score in scores.items()]
    stored.write_text("\n".join(lines) + "\n")


def worse(before, now):
    return now[0] < before[0] or now[1] > before[1] or now[2] > before[2]


def fixed_problems(scores, stored):
    for level, cause, *numbers in stored:
        before = tuple(map(int, numbers))
        now = scores.get((level, cause), (0, 0, 0))
        if worse(before, now):
            yield (f"{cause} at {level}: {now} instead of {before}; see swimscope-node study "
                   f"diagnosis --explain --contact {level} --cause {cause} --incidents {FIXED}")


def known_problems(node, incidents):
    for level, cause, seed, *description in incidents:
        options = ("--contact", level, "--cause", cause, "--seed", seed, "--incidents", 1)
        for command in study(node, *options)["mustNotBe"]:
            yield f"regression, {' '.join(description)}: {command}"


def random_problems(node):
    seed = int(os.environ.get("SWIMSCOPE_SEED") or random.SystemRandom().randrange(1 << 28))
    print(f"repeat with: SWIMSCOPE_SEED={seed}", flush=True)
    incidents, silent = 0, []
    end = time.monotonic() + RANDOM_SECONDS
    while time.monotonic() < end:
        for level in LEVELS:
            result = study(node, "--contact", level, "--seed", seed, "--each", 1)
            incidents += result["incidents"]
            if result["harmfulAdvice"] > 0:
                for command in result["mustNotBe"]:
                    yield f"new failure; add it to {FOLDER}/diagnosis_incidents.txt: {command}"
            else:
                silent += result["mustNotBe"]
        seed += 1
    print(f"{len(silent)} of {incidents} random incidents were briefly reported as healthy")
    if len(silent) > SILENT * incidents:
        yield from (f"false health report: {command}" for command in silent)


def main(node, root, option):
    folder = pathlib.Path(root) / FOLDER
    stored = folder / "diagnosis_seeds.txt"
    if option == "--write":
        learn(node, root)
        write(stored, measure(node))
        return 0
    if option == "--random":
        problems = list(random_problems(node))
    else:
        problems = [*fixed_problems(measure(node), read(stored)),
                    *known_problems(node, read(folder / "diagnosis_incidents.txt"))]
    print("\n".join(problems))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
