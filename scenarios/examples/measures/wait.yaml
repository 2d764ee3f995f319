# yaml-language-server: $schema=../../scenario.schema.json
name: wait
description: >
  How long does a newcomer wait for its links if most peers are full? Under both limits, the final overlay has nearly all its links.
measures: [wait.py]
compare: {by: wait}
mode: protocol
protocol: {view: partial}
peers: 100
k: 8
policies:
  - {policy: k-random, most-links: 17, as: tight}
  - {policy: k-random, most-links: 24, as: roomy}
seeds: 5
churn: {model: exponential, session: 20m, absence: 2m, begin: 60s}
warmup: 5m
duration: 20m
