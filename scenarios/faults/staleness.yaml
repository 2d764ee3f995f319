# yaml-language-server: $schema=../scenario.schema.json
name: staleness
description: >
  What does it cost to decide on an outdated view of the overlay? Simulates every join, ping, announcement and link, so that each
  peer knows only what has reached it. Compare with --set mode=game, in which peers know everything at once.
mode: protocol
peers: 50
k: 5
metric: delay
policies: [k-random, k-closest, best-response, {policy: epsilon-best-response, epsilon: 0.1, as: "BR(0.1)"}]
seeds: 3
seed: 1
duration: 40m
warmup: 30m
network:
  latency: geographic
