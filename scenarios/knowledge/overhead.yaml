# yaml-language-server: $schema=../scenario.schema.json
name: overhead
description: >
  How much control traffic do peers originate and forward, by kind of message and as encoded on the wire? After section 4.3 and
  Figure 3 of the CoNEXT 2008 paper, with its timers. For comparison, measures-summary.csv also has the values of both published
  versions of the formulas.
# For larger overlays, add --set peers=200,500,1000,2000. The label BR(0.1) is best response that changes links only for a gain of 10 %.
compare: {by: bits}
mode: protocol
peers: [20, 50, 100]
k: 5
metric: delay
policies: [best-response, {policy: epsilon-best-response, epsilon: 0.1, as: "BR(0.1)"}]
seeds: 2
seed: 1
duration: 15m
warmup: 5m
network:
  latency: geographic
protocol: {ping: 60s, announce: periodic, announce-period: 20s}
