# yaml-language-server: $schema=../../scenario.schema.json
name: papers-lies
description: What do false costs do on PlanetLab's delays? After Figure 5 of the CoNEXT 2008 paper.
compare: {by: liars-cost-to-honest, among: k}
mode: game
peers: 50
k: [2, 5]
metric: delay
policies: [best-response]
seeds: 10
seed: 1
network:
  latency: {model: matrix, data: planetlab, apart: 1ms}
misbehaviour: {share: 0.32, cost-factor: 2}
