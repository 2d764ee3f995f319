# yaml-language-server: $schema=../scenario.schema.json
name: coordinates
description: >
  What does it cost to predict delays from Vivaldi network coordinates instead of pinging every peer? After section 4.1 of the
  CoNEXT 2008 paper, which used the Pyxida coordinate system. Peers choose by predicted delays and are evaluated by true ones. The
  measure coordinate-error in measures-summary.csv is the error of the predictions, as a share of the delay.
# For measured delays, add --set network.latency='{model: matrix, data: planetlab}'.
compare: {among: game.source, against: measured}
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
