# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-planetlab
description: What does bounded knowledge cost on PlanetLab's delays?
mode: game
peers: [50, 490]
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 3
seed: 1
network:
  latency: {model: matrix, data: planetlab}
game: {epochs: 40}
