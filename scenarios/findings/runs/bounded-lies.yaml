# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-lies
description: What do false link costs do to bounded best response?
mode: game
peers: 100
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 8
seed: 1
network:
  latency: geographic
game: {epochs: 20}
misbehaviour: {share: 0.1}
sweep:
  misbehaviour.cost-factor: [0.1, 10]
