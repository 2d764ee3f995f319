# yaml-language-server: $schema=../scenario.schema.json
name: load
description: >
  Which rule spreads messages fastest when one copy of them fills 10, 30 or 50 % of an uplink? Trees meet GossipSub, network
  coding, Turbine and RaptorCast, with equal and unequal uplinks.
compare: {by: messages-p90-ms, among: rule, where: repair = false}
mode: [game, protocol]
peers: 30
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 10
seed: 1
duration: 100s
warmup: 70s
sample: 10s
network:
  latency: geographic
game: {epochs: 6, warmup-epochs: 4, measure-epochs: 2}
protocol: {epoch: 10s}
messages: {kbytes: 1000, uplink-mbps: 50, from: 60s, deadline: 10s}
groups:
  servers: {share: 0%, uplink-mbps: 500}
sweep:
  servers: {key: groups.servers.share, values: [0%, 70%]}
  rate: {key: messages.rate, values: [0.625, 1.875, 3.125]}
  # Without "pieces: 64", Turbine and RaptorCast cut 1 MB into real packets, which is slower to simulate.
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
# The rules run alone on the links of mode game, which is fastest. Only trees also run with the code of nodes.
where: mode = game and repair = false or mode = protocol and repair = true and rule = tree
