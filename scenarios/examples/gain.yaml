# yaml-language-server: $schema=../scenario.schema.json
name: gain
description: How much can any overlay gain over direct connections? Paths are measured from 40 peers of the larger networks.
peers: [50, 490, 3000]
k: 2
policies: [direct, full-mesh]
seeds: 5
game: {epochs: 1, warmup-epochs: 0, measure-epochs: 1, exact-up-to: 50, sources: 40}
