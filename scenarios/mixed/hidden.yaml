# yaml-language-server: $schema=../scenario.schema.json
name: hidden
description: >
  What do hidden peers cost an overlay, and how many open ones does it need? Hidden peers are behind NAT: they exchange
  messages with open peers, but not with each other. Every link therefore has an open peer at one end at least.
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
  latency: geographic
faults:
  - {fault: hidden, peers: 80%}
sweep:
  hidden: {key: "faults[0].peers", values: [0%, 50%, 80%, 84%, 90%, 96%]}
