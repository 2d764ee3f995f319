# yaml-language-server: $schema=../scenario.schema.json
name: lone-adopter
description: >
  What does a single peer gain by adopting bounded best response, if it knows only what it can learn itself? The other peers
  announce no links and keep no distances to landmarks. The policy of a run is that of those peers.
# For the same peer without adopting:
#   egoist sim run lone-adopter --set 'groups.adopters={count: 1}' --out results/lone-adopter-none
mode: protocol
protocol: {view: partial}
peers: 100
k: 8
policies: [k-random, gossipsub-unscored]
groups:
  adopters: {count: 1, policy: bounded-best-response}
seeds: 10
duration: 15m
warmup: 10m
sample: 5m
network:
  latency: geographic
