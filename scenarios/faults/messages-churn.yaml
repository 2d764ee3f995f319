# yaml-language-server: $schema=../scenario.schema.json
name: messages-churn
description: >
  Do published messages arrive while peers crash and join, how fast, and at what cost? Sessions last ten minutes on average, and
  half of them end in a crash. One message of 62 kB is published each second, and spreads by three rules.
compare: {by: messages-p90-ms, among: messages.forwarding, against: gossip}
mode: protocol
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways}
  - gossipsub-unscored
seeds: 2
duration: 8m
warmup: 3m
churn: {model: exponential, session: 10m, absence: 1m}
protocol: {defaults: node}
messages: {rate: 1, kbytes: 62, from: 170s}
sweep:
  messages.forwarding: [flood, gossip, tree]
assert: |
  measure(messages-delivered-share:surviving-sources).best-response > 0.999
