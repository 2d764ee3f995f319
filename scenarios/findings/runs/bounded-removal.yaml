# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-removal
description: What does bounded knowledge cost?
mode: game
peers: [50, 1000]
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 3
seed: 1
network:
  latency: geographic
game: {epochs: 40}
