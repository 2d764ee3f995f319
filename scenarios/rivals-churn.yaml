# yaml-language-server: $schema=scenario.schema.json
name: rivals-churn
description: >
  The rivals of rivals.yaml while peers come and go, with every message simulated: what paths cost, how often links change
  and what control messages cost, at an equal budget of k directed links a peer.
mode: protocol
peers: 50
k: 4
metric: delay
policies:
  - best-response
  - {policy: best-response, links: both-ways, most-links: 7, as: best-response-both-ways}
  - hybrid-best-response
  - k-random
  - k-closest
  - perigee-subset
  - close-random
  - scramble
  - x-bot
  - gossipsub
  - gossipsub-unscored
  - t-man
seeds: 3
seed: 1
duration: 30m
warmup: 10m
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m}
