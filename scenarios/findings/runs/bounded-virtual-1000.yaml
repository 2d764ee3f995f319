# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-virtual-1000
description: What does bounded knowledge cost among more peers than PlanetLab has hosts?
mode: game
peers: 1000
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 3
seed: 1
network:
  latency: {model: matrix, data: planetlab, choose: virtual}
game: {epochs: 40}
