# yaml-language-server: $schema=../scenario.schema.json
name: five-thousand
description: >
  Does best response keep its lead over simple policies with 5,000 peers, a hundred times as many as in the CoNEXT 2008 paper? The
  full mesh, which would have 25 million links, is left out.
mode: game
peers: 5000
k: 5
metric: delay
policies: [k-random, k-closest, k-regular, {policy: epsilon-best-response, epsilon: 0.02}]
seeds: 1
seed: 1
network:
  latency: geographic
game: {start: joins, epochs: 12}
