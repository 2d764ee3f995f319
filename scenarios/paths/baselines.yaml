# yaml-language-server: $schema=../scenario.schema.json
name: baselines
description: >
  How do the baselines of papers on block chains and distributed hash tables compare with best response? Every policy has k
  directed links for each peer. A peer needs 50 ms to validate a message before it passes the message on.
# For the time until 90 % of the stake has a message, add a file of stakes:
#   --set preferences='{model: stake, file: stake.csv, assign: random}'
compare: {by: propagation-p90-ms, against: best-response}
mode: game
peers: 200
k: 8
metric: delay
policies:
  - best-response
  - {policy: best-response, links: both-ways, in-links: 2.5, validation: 50ms, as: best-response-both-ways}
  - bitcoin
  - random-regular
  - {policy: cardano, validation: 50ms}
  - chord
  - chord-pns
  - kademlia
  - kademlia-pns
  - mercury
  - {policy: mercury, outburst: 0, as: mercury-links-only}
seeds: 5
seed: 1
network:
  latency: geographic
applications: [propagation]
game: {epochs: 24, warmup-epochs: 20, measure-epochs: 4}
