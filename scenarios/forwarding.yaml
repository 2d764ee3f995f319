# yaml-language-server: $schema=scenario.schema.json
name: forwarding
description: >
  Which matters more for spreading a message, the policy that chooses the links or the rule that forwards over them? Each policy's
  final overlay carries messages of 1 kB, 62 kB and 1 MB by the rules flood, gossip and tree.
# A label such as tree-62 names the rule and the size in kB. By default, peers forward at once, uplinks have 50 Mbit/s and send serially,
# and connections are warm. The further entries change one of these. To test the differences:
#   egoist sim compare results/forwarding --against best-response-both-ways --measure tree-62/propagation-p90-ms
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
applications:
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 1, as: flood-1}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 1, as: gossip-1}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 1, as: tree-1}
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 62, as: flood-62}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 62, as: gossip-62}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 62, as: tree-62}
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 1000, as: flood-1000}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 1000, as: gossip-1000}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 1000, as: tree-1000}
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 62, sending: shared, as: flood-62-shared}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 62, sending: shared, as: gossip-62-shared}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 62, sending: shared, as: tree-62-shared}
  - {application: propagation, sources: 10, validation: 0s, forwarding: flood, message-kbytes: 1000, sending: shared, as: flood-1000-shared}
  - {application: propagation, sources: 10, validation: 0s, forwarding: gossip, message-kbytes: 1000, sending: shared, as: gossip-1000-shared}
  - {application: propagation, sources: 10, validation: 0s, forwarding: tree, message-kbytes: 1000, sending: shared, as: tree-1000-shared}
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 62, slow-start: true, as: flood-62-idle}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 62, slow-start: true, as: gossip-62-idle}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 62, slow-start: true, as: tree-62-idle}
  - {application: propagation, sources: 10, validation: 0s, forwarding: flood, message-kbytes: 1000, slow-start: true, as: flood-1000-idle}
  - {application: propagation, sources: 10, validation: 0s, forwarding: gossip, message-kbytes: 1000, slow-start: true, as: gossip-1000-idle}
  - {application: propagation, sources: 10, validation: 0s, forwarding: tree, message-kbytes: 1000, slow-start: true, as: tree-1000-idle}
  - {application: propagation, sources: 20, validation: 0s, forwarding: flood, message-kbytes: 62, downlink-mbps: 50, as: flood-62-downlink}
  - {application: propagation, sources: 20, validation: 0s, forwarding: gossip, message-kbytes: 62, downlink-mbps: 50, as: gossip-62-downlink}
  - {application: propagation, sources: 20, validation: 0s, forwarding: tree, message-kbytes: 62, downlink-mbps: 50, as: tree-62-downlink}
  - {application: propagation, sources: 10, validation: 0s, forwarding: flood, message-kbytes: 1000, downlink-mbps: 50, as: flood-1000-downlink}
  - {application: propagation, sources: 10, validation: 0s, forwarding: gossip, message-kbytes: 1000, downlink-mbps: 50, as: gossip-1000-downlink}
  - {application: propagation, sources: 10, validation: 0s, forwarding: tree, message-kbytes: 1000, downlink-mbps: 50, as: tree-1000-downlink}
  - {application: propagation, sources: 20, validation: 50ms, forwarding: flood, message-kbytes: 62, as: flood-62-validation}
  - {application: propagation, sources: 20, validation: 50ms, forwarding: gossip, message-kbytes: 62, as: gossip-62-validation}
  - {application: propagation, sources: 20, validation: 50ms, forwarding: tree, message-kbytes: 62, as: tree-62-validation}
