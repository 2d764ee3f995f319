# yaml-language-server: $schema=../scenario.schema.json
name: rewirings
description: >
  How often do peers change links when delays vary with a heavy tail, and what happens if they change only for a gain of at least
  10 %? After Figures 2 and 3 of the CoNEXT 2008 paper. Simulates ten hours in epochs of 60 s.
compare: {by: links, against: best-response}
mode: game
peers: 50
k: [2, 3, 5, 8]
metric: delay
policies: [best-response, {policy: epsilon-best-response, epsilon: 0.1, as: "BR(0.1)"}, full-mesh]
seeds: 5
seed: 1
network:
  latency: geographic
  jitter: {model: heavy-tailed, hold: 2m}
game: {epochs: 600, warmup-epochs: 60, measure-epochs: 540}
