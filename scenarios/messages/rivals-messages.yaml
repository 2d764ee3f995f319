# yaml-language-server: $schema=../scenario.schema.json
name: rivals-messages
description: >
  Which policy spreads a flooded message to all peers fastest? Every policy has k directed links for each peer; a link used in
  both directions counts twice. A peer needs 50 ms to validate a message, and sends copies of 62 kB one after another;
  the measures labelled 'shared' are for a peer that sends all copies at once.
# As in Perigee, in-links: 2.5 lets a peer accept at most 2.5 incoming links for each link that it opens. With validation: 50ms,
# policies that evaluate paths or deliveries take the time to validate into account. In the results, without-size is the time for a
# message that takes no time to send. To compare by it:
#   egoist sim compare results/rivals-messages --measure propagation-p90-ms:without-size
compare: {by: propagation-p90-ms, against: perigee-subset}
mode: game
peers: 100
k: [8, 16]
metric: delay
policies:
  - best-response
  - {policy: best-response, links: both-ways, in-links: 2.5, validation: 50ms, as: best-response-both-ways}
  - {policy: sampled-best-response, links: both-ways, in-links: 2.5, validation: 50ms, as: sampled-both-ways}
  - {policy: best-response, links: both-ways, validation: 50ms, as: best-response-hubs}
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
seeds: 3
seed: 1
network:
  latency: geographic
applications:
  - {application: propagation, message-kbytes: 62}
  - {application: propagation, message-kbytes: 62, sending: shared, as: shared}
game: {epochs: 60, warmup-epochs: 20, measure-epochs: 20}
