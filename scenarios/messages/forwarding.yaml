# yaml-language-server: $schema=../scenario.schema.json
name: forwarding
description: >
  Which matters more for spreading a message, the policy that chooses the links or the rule that forwards over them? Each policy's
  final overlay carries messages of 1 kB, 62 kB and 1 MB by the rules flood, gossip and tree.
# A label such as tree-62 names the rule and the size in kB. By default, peers forward at once, uplinks have 50 Mbit/s and send serially,
# and connections are warm. The further entries change one of these. To rank all policies under one rule:
#   egoist sim compare results/forwarding --among policy --measure tree-62/propagation-p90-ms
compare:
  by: propagation-p90-ms
  among: application
  against: flood-62
  where: application = flood-62|gossip-62|tree-62 and policy = best-response-both-ways|perigee-subset|gossipsub|k-random
mode: game
peers: 100
k: 8
policies:
  - best-response
  - {policy: best-response, links: both-ways, in-links: 2.5, as: best-response-both-ways}
  - {policy: sampled-best-response, links: both-ways, in-links: 2.5, as: sampled-both-ways}
  - {policy: best-response, links: both-ways, as: best-response-hubs}
  - k-random
  - k-closest
  - {policy: perigee-vanilla, in-links: 2.5}
  - {policy: perigee-subset, in-links: 2.5}
  - {policy: perigee-ucb, in-links: 2.5}
  - {policy: close-random, in-links: 2.5}
  - {policy: close-random, close: 0, in-links: 2.5, as: random-both-ways}
  - {policy: scramble, in-links: 2.5}
  - {policy: x-bot, in-links: 2.5}
  - {policy: gossipsub, in-links: 2.5}
  - t-man
  - short-random-rings
  - full-mesh
seeds: 3
seed: 1
network:
  latency: geographic
game: {epochs: 60, warmup-epochs: 20, measure-epochs: 20}
# "<<: *name" copies the entry marked "&name".
applications:
  - &small {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 1, as: flood-1}
  - {<<: *small, forwarding: gossip, as: gossip-1}
  - {<<: *small, forwarding: tree, as: tree-1}
  - &medium {<<: *small, message-kbytes: 62, as: flood-62}
  - {<<: *medium, forwarding: gossip, as: gossip-62}
  - {<<: *medium, forwarding: tree, as: tree-62}
  - &large {<<: *small, message-kbytes: 1000, as: flood-1000}
  - {<<: *large, forwarding: gossip, as: gossip-1000}
  - {<<: *large, forwarding: tree, as: tree-1000}
  - &shared {<<: *medium, sending: shared, as: flood-62-shared}
  - {<<: *shared, forwarding: gossip, as: gossip-62-shared}
  - {<<: *shared, forwarding: tree, as: tree-62-shared}
  - &large-shared {<<: *large, sources: 10, sending: shared, as: flood-1000-shared}
  - {<<: *large-shared, forwarding: gossip, as: gossip-1000-shared}
  - {<<: *large-shared, forwarding: tree, as: tree-1000-shared}
  - &idle {<<: *medium, slow-start: true, as: flood-62-idle}
  - {<<: *idle, forwarding: gossip, as: gossip-62-idle}
  - {<<: *idle, forwarding: tree, as: tree-62-idle}
  - &large-idle {<<: *large, sources: 10, slow-start: true, as: flood-1000-idle}
  - {<<: *large-idle, forwarding: gossip, as: gossip-1000-idle}
  - {<<: *large-idle, forwarding: tree, as: tree-1000-idle}
  - &down {<<: *medium, downlink-mbps: 50, as: flood-62-downlink}
  - {<<: *down, forwarding: gossip, as: gossip-62-downlink}
  - {<<: *down, forwarding: tree, as: tree-62-downlink}
  - &large-down {<<: *large, sources: 10, downlink-mbps: 50, as: flood-1000-downlink}
  - {<<: *large-down, forwarding: gossip, as: gossip-1000-downlink}
  - {<<: *large-down, forwarding: tree, as: tree-1000-downlink}
  - &slow {<<: *medium, validation: 50ms, as: flood-62-validation}
  - {<<: *slow, forwarding: gossip, as: gossip-62-validation}
  - {<<: *slow, forwarding: tree, as: tree-62-validation}
