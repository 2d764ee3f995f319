# yaml-language-server: $schema=../scenario.schema.json
name: trees-rivals
description: >
  How fast are the rules with pieces on the overlays of the scenario trees? Each
  message travels alone at its end. The commands in findings/messages.md add the faults.
compare: {by: propagation-p90-ms, among: application, against: gossipsub}
mode: protocol
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 10
seed: 101
duration: 4m
warmup: 3m
network:
  latency: geographic
protocol: {defaults: node}
# "<<: *first" copies the entry marked "&first". A lean rule pushes each piece to one partner, and the others request it at once.
applications:
  - &first {application: propagation, sources: 10, validation: 0s, message-kbytes: 62, forwarding: gossipsub, as: gossipsub}
  - {<<: *first, forwarding: gossip-pieces, as: gossip-pieces}
  - {<<: *first, forwarding: {rule: gossip-pieces, push: 1, wait: 0s}, as: lean-pieces}
  - {<<: *first, forwarding: gossip-coded, as: gossip-coded}
  - {<<: *first, forwarding: turbine, as: turbine}
  - {<<: *first, forwarding: raptorcast, as: raptorcast}
