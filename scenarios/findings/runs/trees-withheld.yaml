# yaml-language-server: $schema=../../scenario.schema.json
name: trees-withheld
description: Do trees beat gossip if some peers forward nothing?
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
messages: {rate: 0.5, kbytes: 62, from: 100s}
misbehaviour: {relay: false}
sweep:
  messages.forwarding: [gossip, tree]
  misbehaviour.share: [0.04, 0.2]
  messages.sources: [3, 50]
