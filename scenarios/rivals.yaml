# yaml-language-server: $schema=scenario.schema.json
name: rivals
description: >
  How do the policies of other overlay systems compare with Egoist's? Every policy has k directed links for each peer; a link used
  in both directions counts twice, so such policies open k / 2. The full mesh, routing through at most one relay (as in Resilient
  Overlay Networks) and the direct paths serve as bounds.
# To test the differences: egoist sim compare results/rivals --against best-response
mode: game
peers: 50
k: [4, 8]
metric: delay
policies:
  - best-response
  - {policy: best-response, links: both-ways, as: best-response-both-ways}
  - epsilon-best-response
  - hybrid-best-response
  - sampled-best-response
  - topology-biased-best-response
  - k-random
  - k-closest
  - k-regular
  - perigee-vanilla
  - perigee-subset
  - perigee-ucb
  - close-random
  - scramble
  - x-bot
  - gossipsub
  - gossipsub-unscored
  - t-man
  - short-random-rings
  - full-mesh
  - one-relay
  - quorum-mesh
  - direct
seeds: 5
seed: 1
network:
  latency: geographic
# Policies that learn need many epochs. GossipSub is the slowest, and gains another 4 % by epoch 960.
game: {epochs: 240, warmup-epochs: 200, measure-epochs: 40}
