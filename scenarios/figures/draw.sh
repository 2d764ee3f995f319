#!/bin/sh
# Redraws the charts of the findings from the result folders that their commands write:  scenarios/figures/draw.sh [RESULTS]
# RESULTS is results/ by default. A chart whose run is missing there stays as it is.
set -eu
figures=$(dirname "$0")
results=${1:-results}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# draw NAME RUN PLOT [OPTION...]: plots the run, and keeps the image whose name starts with PLOT as NAME.png.
draw() {
  name=$1 run=$results/$2 plot=$3
  shift 3
  if [ ! -f "$run/summary.csv" ]; then
    echo "$name.png: skipped, because $run has no results" >&2
    return
  fi
  "$figures/../../egoist" sim plot "$run" --out "$scratch/$name" "$@" >/dev/null
  cp "$scratch/$name/$plot".*png "$figures/$name.png"
}

draw path-delay rivals change --figure cost --against best-response-both-ways \
  --where 'k=8 and policy=best-response|best-response-both-ways|scramble|perigee-subset|close-random|x-bot|gossipsub|k-closest|k-random|full-mesh|direct'
draw budget budget cost-traffic
draw messages pieces time-bytes --where 'kbytes=1000 and servers=0% and sending=serial and policy=best-response-both-ways'
draw attacks rivals-lies change --against best-response
draw scaling scaling cost-n
draw mixed-networks adoption group-path-cost-groups.adopters.share
draw membership membership answer
draw papers delay ratio-k
"$figures/validation.py"
"$figures/failures.py"
