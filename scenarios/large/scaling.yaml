# yaml-language-server: $schema=../scenario.schema.json
name: scaling
description: >
  Does exact best response keep its lead over the strongest baselines as overlays grow? Every policy has five directed links for each
  peer. Peers join one by one and then take turns.
compare: {against: close-random}
mode: game
peers: [300, 1000, 3000]
k: 5
metric: delay
policies:
  - {policy: best-response, swaps: block}
  - {policy: best-response-both-ways, swaps: block}
  - close-random
  - scramble
seeds: 2
network:
  latency: geographic
game: {start: joins, epochs: 40}
