# yaml-language-server: $schema=scenario.schema.json
name: cloud
description: >
  Figure 1 of the CoNEXT 2008 paper for node load and available bandwidth. On generated worlds as it stands; measured
  matrices are given by --set network.latency=..., network.load=..., network.bandwidth=..., or see cloud-measured.yaml.
mode: game
peers: 50
k: 2..8
metric: [load, bandwidth]
policies: [k-random, k-closest, k-regular, best-response, full-mesh]
seeds: 10
seed: 1
network:
  latency: geographic
