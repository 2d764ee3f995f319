# yaml-language-server: $schema=../../scenarios/scenario.schema.json
description: Thirty rounds of Cyclon, as in peersim.cfg, with links that are only entries of a table.
mode: protocol
peers: 10000
k: 20
seeds: 1
policies: [{policy: ../../scenarios/examples/talking/Cyclon.java, shuffle: 8}]
protocol: {view: partial, upkeep: none, epoch: 10s}
join-over: 10s
warmup: 0s
sample: 300s
duration: 300s
