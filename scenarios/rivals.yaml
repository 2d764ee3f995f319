# yaml-language-server: $schema=scenario.schema.json
name: rivals
description: >
  Neighbour selection of other overlays beside EGOIST's at an equal budget of k directed links a peer: a link used both
  ways counts two, so those policies open k / 2. Full mesh, RON's one relay and the direct paths are the bounds. Compare
  with egoist sim compare RESULTS --against best-response.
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
game: {epochs: 60, warmup-epochs: 40, measure-epochs: 20}
