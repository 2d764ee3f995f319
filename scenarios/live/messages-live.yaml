# yaml-language-server: $schema=../scenario.schema.json
name: messages-live
description: >
  Do messages spread on real nodes as they do in the simulator? The same messages of 62 kB are published in both modes, and
  spread by flooding and along trees. Each live simulation takes 90 s of real time.
compare: {by: messages-p90-ms, among: mode, against: protocol}
mode: [protocol, live]
peers: 16
k: 4
policies:
  - {policy: best-response, links: both-ways}
seeds: 1
duration: 90s
warmup: 45s
sample: 5s
join-over: 5s
protocol: {defaults: node, epoch: 10s, ping: 5s}
messages: {rate: 2, kbytes: 62, from: 30s, deadline: 5s}
sweep:
  messages.forwarding: [flood, tree]
assert: |
  measure(messages-delivered-share).best-response > 0.99
