# yaml-language-server: $schema=../scenario.schema.json
name: cloud-measured
description: >
  How do the policies compare for node load and available bandwidth? After Figure 1 of the CoNEXT 2008 paper. Delays and
  bandwidths are measured between 60 regions of AWS, Azure and GCP and are downloaded on first use; loads are generated.
mode: game
peers: 50
k: 2..8
metric: [load, bandwidth]
policies: [k-random, k-closest, k-regular, best-response, full-mesh]
seeds: 10
seed: 1
network:
  latency: {model: matrix, data: clouds}
  bandwidth: {model: matrix, data: clouds-bandwidth}
