# yaml-language-server: $schema=../../scenario.schema.json
name: trees-churn
description: Do trees beat gossip if peers stay for only three minutes?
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
messages: {rate: 0.5, kbytes: 62, from: 150s}
churn: {model: exponential, session: 3m, absence: 1m, begin: 60s}
sweep:
  messages.forwarding: [gossip, tree]
