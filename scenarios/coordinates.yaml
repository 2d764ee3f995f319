# yaml-language-server: $schema=scenario.schema.json
name: coordinates
description: >
  What does it cost to decide by Vivaldi coordinates instead of pings to everybody (C08 section 4.1, the panel by Pyxida)? Peers choose by what the
  coordinates foretell and pay what is true; coordinate-error in measures-summary.csv is how wrong those are, as a share of the delay. Measured
  delays with --set network.latency='{model: matrix, data: planetlab}'.
mode: game
peers: 50
k: [2, 5, 8]
metric: delay
policies: [best-response, k-closest, k-random, k-regular]
seeds: 3
seed: 1
sweep:
  game.source: [measured, coordinates]
network:
  latency: geographic
