# yaml-language-server: $schema=../../scenario.schema.json
name: idontwant
description: How much traffic does IDONTWANT save among 2,000 peers in five classes of rates and delays?
compare: {by: propagation-received-kbytes, among: application, against: without}
peers: 2000
k: 8
policies: [random-regular]
seeds: 2
network:
  latency: {model: matrix, file: five-classes.csv, kind: one-way, choose: virtual, access: 1us}
game: {epochs: 2, warmup-epochs: 0, measure-epochs: 1, exact-up-to: 1000, sources: 10}
applications:
  - &without
    application: propagation
    as: without
    sources: 5
    validation: 0s
    uplinks: a 50, b 75, c 100, d 125, e 150
    downlinks: a 50, b 75, c 100, d 125, e 150
    forwarding: {rule: gossipsub, mesh: 8, idontwant: false}
  - {<<: *without, as: with, forwarding: {rule: gossipsub, mesh: 8}}
sweep:
  kbytes: {key: applications.message-kbytes, values: [500, 1000]}
  sending: {key: applications.sending, values: [shared, serial]}
