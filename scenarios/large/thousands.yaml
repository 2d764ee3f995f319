# yaml-language-server: $schema=../scenario.schema.json
name: thousands
description: >
  Which policy gives 3,000 peers the shortest paths? Compares bounded best response, in which a peer probes only a few others, with
  three baselines. Every policy has six directed links for each peer.
mode: game
peers: 3000
k: 6
metric: delay
policies: [bounded-best-response, close-random, k-closest, k-random]
seeds: 3
game: {epochs: 80}
network:
  latency: geographic
