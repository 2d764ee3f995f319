# yaml-language-server: $schema=../scenario.schema.json
name: three-modes
description: >
  Do the modes game, protocol and live agree? Twelve peers choose their links with three policies at each level of realism.
  The real nodes run on this machine, ten times as fast as usual, with the delays of the simulated network between them.
mode: [game, protocol, live]
peers: 12
k: 3
policies: [best-response, k-closest, k-random]
seeds: 2
seed: 1
speed-up: 10
join-over: 30s
warmup: 6m
duration: 10m
sample: 30s
network:
  latency: geographic
# With a node's defaults, these periods would be shorter than the longest round trips after the speed-up.
protocol: {link-ping: 30s, path-probe: 60s, keep-alive: 15s, keep-alive-donated: 15s}
