# yaml-language-server: $schema=../scenario.schema.json
name: applications
description: >
  How well does the overlay serve applications? Measures transfers through all neighbours at once and their upper bound, disjoint
  paths, and the delay of a multiplayer game's updates, with links chosen for bandwidth and for delay. After section 6 of the
  technical report BUCS-TR-2007-013.
compare: {by: multipath-gain}
mode: game
peers: 50
k: [2, 5, 8]
metric: [bandwidth, delay]
policies: [k-random, k-closest, k-regular, best-response]
seeds: 3
seed: 1
applications: [multipath, disjoint-paths, updates]
network:
  latency: geographic
