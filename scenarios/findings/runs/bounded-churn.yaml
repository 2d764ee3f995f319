# yaml-language-server: $schema=../../scenario.schema.json
name: bounded-churn
description: What does churn cost bounded best response?
mode: protocol
peers: 100
k: 4
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.001, swaps: block, links: both-ways, most-links: 7, as: exact}
  - {policy: bounded-best-response, most-links: 7}
  - {policy: close-random, most-links: 7}
seeds: 3
seed: 1
network:
  latency: geographic
game: {epochs: 40}
duration: 20m
sample: 10s
churn: exponential
