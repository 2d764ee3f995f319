# yaml-language-server: $schema=../../scenario.schema.json
name: adoption-paired
description: What do the same peers gain by adopting best response?
mode: game
peers: 100
k: 8
policies: [k-random, gossipsub, perigee-subset]
groups:
  adopters: {share: 25%, policy: best-response}
seeds: 10
network:
  latency: geographic
game: {epochs: 40}
assert: |
  path-cost.k-random.adopters < path-cost.k-random.others
sweep:
  groups.adopters.share: [1%, 25%]
