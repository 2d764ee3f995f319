# yaml-language-server: $schema=scenario.schema.json
name: planetlab
description: >
  How do the policies compare on measured delays? After Figure 1 of the CoNEXT 2008 paper. Each seed draws 50 of 490 PlanetLab
  hosts. The data set is downloaded on first use; --set network.latency.file=FILE replaces it with your own round-trip times.
mode: game
peers: at most 50
k: 2..8
metric: delay
policies: [k-random, k-closest, k-regular, best-response, full-mesh]
seeds: 10
seed: 1
network:
  latency: {model: matrix, data: planetlab}
