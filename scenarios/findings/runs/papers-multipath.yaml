# yaml-language-server: $schema=../../scenario.schema.json
name: papers-multipath
description: What do parallel transfers gain on independent, heavy-tailed bandwidths?
compare: {by: multipath-gain}
mode: game
peers: 50
k: [2, 5, 8]
metric: delay
policies: best-response
seeds: 3
seed: 1
applications: [multipath]
network:
  latency: geographic
  bandwidth: {model: synthetic, path-spread: 0.65, access-mbps: 2000, busy: 0}
