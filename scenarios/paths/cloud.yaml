# yaml-language-server: $schema=../scenario.schema.json
name: cloud
description: >
  How do the policies compare for node load and available bandwidth, on generated networks? After Figure 1 of the CoNEXT 2008
  paper.
# For measured data, see cloud-measured.yaml, or set network.latency, network.load and network.bandwidth.
mode: game
peers: 50
k: 2..8
metric: [load, bandwidth]
policies: [k-random, k-closest, k-regular, best-response, full-mesh]
seeds: 10
seed: 1
network:
  latency: geographic
