# yaml-language-server: $schema=../scenario.schema.json
name: trees
description: >
  Do trees deliver published messages sooner than gossip? As it stands, the peers are equal and nothing fails.
  The commands in findings/messages.md add slow uplinks, withholders, churn and loss.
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
  latency: geographic
protocol: {defaults: node}
messages: {rate: 0.5, kbytes: 62, from: 150s}
sweep:
  messages.forwarding: [gossip, tree]
