# yaml-language-server: $schema=../../scenario.schema.json
name: load-62
description: Which rule spreads messages of 62 kB fastest if one copy of them fills 10, 30 or 50 % of an uplink?
compare: {by: messages-p90-ms, among: rule, where: repair = false}
mode: [game, protocol]
peers: 30
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 10
seed: 1
duration: 85s
warmup: 65s
sample: 10s
network:
  latency: geographic
game: {epochs: 6, warmup-epochs: 4, measure-epochs: 2}
protocol: {epoch: 10s}
messages: {kbytes: 62, uplink-mbps: 10, from: 60s, deadline: 10s}
groups:
  servers: {share: 0%, uplink-mbps: 100}
sweep:
  servers: {key: groups.servers.share, values: [0%, 70%]}
  rate: {key: messages.rate, values: [2, 6, 10]}
  rule:
    key: messages.forwarding
    values:
      - tree
      - gossipsub
      - gossip-coded
      - "{rule: turbine, pieces: 64}"
      - "{rule: raptorcast, pieces: 64}"
      - "{rule: raptorcast, pieces: 64, redundancy: 1.25}"
  repair: {key: messages.repair, values: [false, true]}
where: mode = game and repair = false or mode = protocol and repair = true and rule = tree
