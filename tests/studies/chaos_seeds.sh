#!/bin/sh
# Usage: chaos_seeds.sh PROGRAM fixed|random
#   fixed   Run seeds 1 to 20 and the regression seeds in chaos_seeds.txt.
#   random  Run 200 seeds from a random first seed, or from SWIMSCOPE_SEED if it is set.
set -eu
program=$1
if [ "$2" = random ]; then
    first=${SWIMSCOPE_SEED:-$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')}
    echo "repeat with: SWIMSCOPE_SEED=$first"
    exec "$program" chaos --seed "$first" --runs 200
fi
"$program" chaos --seed 1 --runs 20
while read -r seed finding; do
    case $seed in '' | '#'*) continue ;; esac
    echo "seed $seed: $finding"
    "$program" chaos --seed "$seed"
done < "$(dirname "$0")/chaos_seeds.txt"
