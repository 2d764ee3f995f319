# yaml-language-server: $schema=../scenario.schema.json
name: pieces
description: >
  Which rule spreads 1 kB, 128 kB and 1 MB fastest, and for how many bytes? Trees meet gossip in pieces, network coding,
  Turbine and RaptorCast, with equal and unequal uplinks, under serial and shared sending.
# To rank the links under one rule:
#   egoist sim compare results/pieces --among policy --measure tree/propagation-p90-ms --where 'k = 8'
compare: {by: propagation-p90-ms, among: application, against: tree, where: policy = best-response-both-ways}
mode: game
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5, as: best-response-both-ways}
  - random-regular
seeds: 10
seed: 1
network:
  latency: geographic
game: {epochs: 12, warmup-epochs: 10, measure-epochs: 2}
# The other peers have uplinks of 50 Mbit/s.
groups:
  servers: {share: 0%, uplink-mbps: 500}
sweep:
  kbytes: {key: applications.message-kbytes, values: [1000, 128, 1]}
  servers: {key: groups.servers.share, values: [0%, 70%]}
  sending: {key: applications.sending, values: [serial, shared]}
# "<<: *tree" copies the entry marked "&tree". Under lean-pieces, two partners get each piece and the others request it at once.
# Without "pieces: 256", Turbine and RaptorCast cut 1 MB into real packets, which is slower to simulate.
applications:
  - &tree {application: propagation, sources: 3, validation: 0s, forwarding: tree, as: tree}
  - {<<: *tree, forwarding: flood, as: flood}
  - {<<: *tree, forwarding: gossipsub, as: gossipsub}
  - {<<: *tree, forwarding: gossip-pieces, as: gossip-pieces}
  - {<<: *tree, forwarding: {rule: gossip-pieces, push: 2, wait: 0s}, as: lean-pieces}
  - {<<: *tree, forwarding: gossip-coded, as: gossip-coded}
  - {<<: *tree, forwarding: {rule: turbine, pieces: 256}, as: turbine}
  - {<<: *tree, forwarding: {rule: raptorcast, pieces: 256}, as: raptorcast}
