# yaml-language-server: $schema=../../scenario.schema.json
name: papers-updates
description: How many updates of a multiplayer game arrive in time? After Figure 6 of the CoNEXT 2008 paper.
mode: game
peers: 25
k: 2
metric: [bandwidth, delay]
policies: [k-random, k-closest, k-regular, best-response]
seeds: 3
seed: 1
applications: [updates]
network:
  latency: {model: matrix, data: planetlab}
