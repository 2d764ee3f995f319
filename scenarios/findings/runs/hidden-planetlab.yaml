# yaml-language-server: $schema=../../scenario.schema.json
name: hidden-planetlab
description: What do peers behind NAT cost an overlay on PlanetLab's delays?
mode: protocol
peers: 50
k: 5
metric: delay
policies:
  - best-response
  - {policy: best-response, links: both-ways, as: best-response-both-ways}
  - k-random
seeds: 3
seed: 1
duration: 15m
warmup: 10m
network:
  latency: {model: matrix, data: planetlab, apart: 1ms}
faults:
  - {fault: hidden, peers: 80%}
sweep:
  hidden: {key: "faults[0].peers", values: [0%, 50%, 80%, 84%, 90%, 96%]}
