# yaml-language-server: $schema=../scenario.schema.json
name: bounded
description: >
  What does a peer lose if it knows only its distances to 64 landmarks and probes at most 40 peers in an epoch? Compares bounded
  best response with exact best response and with close + random. Links are used both ways, and a peer has at most seven.
# findings/bounded.md has variants of this scenario with churn, noisy pings and liars.
mode: game
peers: [50, 300]
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 5
seed: 1
network:
  latency: geographic
game: {epochs: 40}
