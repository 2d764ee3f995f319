# yaml-language-server: $schema=../scenario.schema.json
name: faults
description: >
  How well does the overlay recover from faults? A fifth of the peers is cut off for four minutes, then one message in five is
  lost, then a tenth of the peers pauses for a minute; clocks drift throughout. outages.csv shows the missing paths
  around each fault, and overhead.csv counts the lost messages.
mode: protocol
peers: 50
k: 5
metric: delay
policies: [k-closest, best-response, {policy: hybrid-best-response, donated: 2}]
seeds: 3
seed: 1
duration: 45m
warmup: 10m
sample: 30s
network:
  latency: geographic
faults:
  - {fault: partition, from: 12m, until: 16m, peers: 20%}
  - {fault: loss, from: 22m, until: 26m, probability: 0.2}
  - {fault: reorder, from: 22m, until: 26m, probability: 0.2, by: 200ms}
  - {fault: duplicate, from: 22m, until: 26m, probability: 0.2}
  - {fault: pause, from: 32m, until: 33m, peers: 10%/0}
  - {fault: drift, peers: 30%/0, ppm: 100}
