# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-virtual
description: Does bounded best response keep its lead among many peers on PlanetLab's delays?
mode: game
peers: 100000
k: 4
metric: delay
policies:
  - {policy: bounded-best-response, landmarks: 64, probes: 40, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 2
seed: 1
network:
  latency: {model: matrix, data: planetlab, choose: virtual}
game: {epochs: 40}
