# yaml-language-server: $schema=../scenario.schema.json
name: rivals-thousand
description: >
  Which policy spreads a flooded message to 1,000 peers fastest? A larger version of rivals-messages.yaml. Best response ignores
  gains below 0.1 %, and policies that learn have 20 epochs to do so. Takes about an hour on one core.
compare: {by: propagation-p90-ms, against: perigee-subset}
mode: game
peers: 1000
k: [8, 16]
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, as: best-response-one-way}
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, in-links: 2.5, validation: 50ms, as: best-response-both-ways}
  - {policy: sampled-best-response, links: both-ways, in-links: 2.5, validation: 50ms, as: sampled-both-ways}
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, validation: 50ms, as: best-response-hubs}
  - k-random
  - k-closest
  - {policy: perigee-vanilla, in-links: 2.5, validation: 50ms}
  - {policy: perigee-subset, in-links: 2.5, validation: 50ms}
  - {policy: perigee-ucb, in-links: 2.5, validation: 50ms}
  - {policy: close-random, in-links: 2.5}
  - {policy: close-random, close: 0, in-links: 2.5, as: random-both-ways}
  - {policy: scramble, in-links: 2.5, validation: 50ms}
  - {policy: x-bot, in-links: 2.5}
  - {policy: gossipsub, in-links: 2.5, validation: 50ms}
  - t-man
  - short-random-rings
  - full-mesh
seeds: 10
seed: 1
network:
  latency: geographic
applications:
  - {application: propagation, message-kbytes: 62}
game: {epochs: 20, warmup-epochs: 10, measure-epochs: 10}
