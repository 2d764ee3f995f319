# yaml-language-server: $schema=../scenario.schema.json
name: broadcast
description: >
  Which policy is fastest, on average and in the worst case, when every peer sends a large file to all others by swarming? After
  the INFOCOM 2008 paper on n-way broadcast. Links are used in both directions and each peer opens k / 2, so k = 4 here is the
  paper's k = 2.
compare: {by: "broadcast-finish-s:pairs"}
mode: game
peers: 15
k: 4
metric: bandwidth
policies:
  - max-min-broadcast
  - max-sum-broadcast
  - {policy: close-random, close: 1, as: k-widest}
  - {policy: widest-of-random, as: rand-k-widest}
  - {policy: close-random, close: 0, as: random}
seeds: 10
seed: 1
applications: {application: broadcast, file-mbytes: 100}
network:
  latency: geographic
game: {epochs: 8, warmup-epochs: 4}
