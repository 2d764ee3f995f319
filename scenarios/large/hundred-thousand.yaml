# yaml-language-server: $schema=../scenario.schema.json
name: hundred-thousand
description: >
  Does best response keep its lead with 100,000 peers, if each knows only its distances to 64 landmarks and probes at most 40 peers
  in an epoch? Under both policies, links are used both ways and a peer has at most seven.
# For a million peers, add --set peers=1000000 --only policy=bounded-best-response.
mode: game
peers: 100000
k: 4
metric: delay
policies:
  - {policy: bounded-best-response, landmarks: 64, probes: 40, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 1
seed: 1
network:
  latency: geographic
game: {epochs: 40}
