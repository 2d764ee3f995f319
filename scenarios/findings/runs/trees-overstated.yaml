# yaml-language-server: $schema=../../scenario.schema.json
name: trees-overstated
description: How much harm do slow peers do to trees if they overstate their uplinks?
compare: {by: messages-p90-ms, among: groups.bad.announced-uplink-mbps}
mode: protocol
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 10
seed: 201
duration: 5m
warmup: 3m
network:
  latency: {model: matrix, data: planetlab}
protocol: {defaults: node}
messages: {rate: 0.2, sources: 1, source-group: others, from: 120s}
groups:
  bad: {share: 20%, uplink-mbps: 5}
sweep:
  messages.forwarding: [tree]
  messages.kbytes: [62, 1000]
  groups.bad.announced-uplink-mbps: [50, 1000]
  groups.bad.misbehaviour.relay: [true, false]
