# yaml-language-server: $schema=../scenario.schema.json
name: hundred-thousand-churn
description: >
  Does bounded best response work among 100,000 peers that join and leave, if each knows only 30 others? Simulates every message
  of one hour. An unreachable peer counts as a delay of one second.
mode: protocol
protocol: {view: partial}
peers: 100000
k: 4
metric: delay
policies: [bounded-best-response]
penalty: 1000
seeds: 1
seed: 1
duration: 1h
warmup: 50m
sample: 50s
join-over: 60s
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m, crashes: 0.5, begin: 60s}
