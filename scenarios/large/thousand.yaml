# yaml-language-server: $schema=../scenario.schema.json
name: thousand
description: >
  Does best response keep its lead with 1,000 peers, twenty times as many as in the CoNEXT 2008 paper? A larger version of
  quickstart.yaml.
mode: game
peers: 1000
k: 2..8
metric: delay
policies: [k-random, k-closest, k-regular, {policy: epsilon-best-response, epsilon: 0.01}, full-mesh]
seeds: 5
seed: 1
network:
  latency: geographic
game: {start: joins, epochs: 20}
