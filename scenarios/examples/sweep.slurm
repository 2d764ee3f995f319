#!/bin/bash
# A sweep in 16 parts as a Slurm job array; run from the project's folder, which all machines share:
#   ./egoist --version    # builds Egoist once, before the jobs start
#   jobs=$(sbatch --parsable scenarios/examples/sweep.slurm grid.yaml results/grid)
#   sbatch --dependency=afterok:$jobs --wrap './egoist sim merge results/grid.part-* --out results/grid'
# A part that was killed goes on where it stood: submit the same again, with --array=7 for the seventh alone.
#SBATCH --job-name=egoist
#SBATCH --array=1-16
#SBATCH --cpus-per-task=4
#SBATCH --mem=8G
set -euo pipefail
scenario=${1:?which scenario}
results=${2:?which folder for the results}
parts=16
export JDK_JAVA_OPTIONS=${JDK_JAVA_OPTIONS:--Xmx6g}
exec "${EGOIST:-./egoist}" sim run "$scenario" --shard "$SLURM_ARRAY_TASK_ID/$parts" -j "${SLURM_CPUS_PER_TASK:-1}" \
  --out "$results.part-$SLURM_ARRAY_TASK_ID" --quiet
