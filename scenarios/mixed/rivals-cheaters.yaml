# yaml-language-server: $schema=../scenario.schema.json
name: rivals-cheaters
description: >
  What do false announcements cost honest peers, under Egoist's policies and those of other overlay systems? 16 of 50 peers
  announce a tenth of, twice or ten times their true link costs. Peers route by announced costs and are evaluated by true ones.
  The measure others-cost-to-honest in measures-summary.csv is the honest peers' cost, relative to the same simulation without cheating.
compare: {by: others-cost-to-honest}
mode: game
peers: 50
k: 8
metric: delay
policies:
  - best-response
  - balanced-best-response
  - {policy: epsilon-best-response, epsilon: 0.1}
  - sampled-best-response
  - k-random
  - k-closest
  - perigee-vanilla
  - perigee-subset
  - close-random
  - scramble
  - x-bot
  - gossipsub
  - t-man
  - short-random-rings
seeds: 5
seed: 1
sweep:
  misbehaviour.cost-factor: [0.1, 2, 10]
network:
  latency: geographic
misbehaviour: {share: 0.32}
game: {epochs: 40, warmup-epochs: 20, measure-epochs: 20}
