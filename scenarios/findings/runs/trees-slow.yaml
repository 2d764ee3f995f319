# yaml-language-server: $schema=../../scenario.schema.json
name: trees-slow
description: Do trees beat gossip if a fifth of the uplinks are slow? Only fast peers publish.
compare: {by: messages-p90-ms, among: messages.forwarding, against: gossip}
mode: protocol
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 10
seed: 101
duration: 5m
warmup: 3m
network:
  latency: {model: matrix, data: planetlab}
protocol: {defaults: node}
messages: {rate: 0.2, kbytes: 62, from: 150s, source-group: others}
groups:
  slow: {share: 20%, uplink-mbps: 5}
sweep:
  messages.forwarding: [gossip, tree]
  messages.kbytes: [62, 1000]
