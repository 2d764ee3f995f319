# yaml-language-server: $schema=../../scenario.schema.json
name: fragments
description: How much sooner do all peers of a GossipSub mesh have 1 MB if it travels in fragments?
compare: {by: "propagation-time-ms:100", among: pieces, against: "1"}
peers: 1000
k: 8
policies: [random-regular]
seeds: 3
network:
  latency: {model: matrix, file: equal-delays.csv, kind: one-way, choose: virtual, access: 1us}
game: {epochs: 2, warmup-epochs: 0, measure-epochs: 1}
applications:
  application: propagation
  sources: 3
  validation: 0s
  message-kbytes: 1000
  uplink-mbps: 50
  downlink-mbps: 50
  sending: shared
  forwarding: {rule: gossip-pieces, mesh: 8, idontwant: false, interleave: false}
sweep:
  pieces: {key: applications.forwarding.pieces, values: [1, 2, 4, 8]}
