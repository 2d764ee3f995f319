# yaml-language-server: $schema=../scenario.schema.json
name: messages-live-faults
description: >
  Do trees beat gossip on real nodes if a fifth of the uplinks are ten times slower, or if a fifth of the peers withhold
  messages? Two fast, honest peers publish 62 kB. Each live simulation takes 55 s of real time, and twice that with withholders.
  On two cores, run it with -j 1.
compare: {by: messages-p90-ms, among: messages.forwarding, against: gossip}
mode: [protocol, live]
peers: 15
k: 6
policies:
  - {policy: best-response, links: both-ways}
seeds: 1
duration: 55s
warmup: 32s
sample: 1s
join-over: 4s
protocol: {defaults: node, epoch: 6s, ping: 3s}
messages: {rate: 1, kbytes: 62, sources: 2, source-group: others, spacing: even, from: 12s, deadline: 3s}
groups:
  fifth: {share: 20%}
sweep:
  messages.forwarding: [gossip, tree]
  groups.fifth.uplink-mbps: [50, 5]
  groups.fifth.misbehaviour.relay: [true, false]
assert: |
  measure(messages-delivered-share).best-response > 0.99
