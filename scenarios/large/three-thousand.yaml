# yaml-language-server: $schema=../scenario.schema.json
name: three-thousand
description: >
  Does the protocol work with 3,000 peers that join and leave as in thousand-churn.yaml? Simulates every join, announcement, link
  and decision. Each decision considers a sample of 300 peers. An unreachable peer counts as a delay of one second.
mode: protocol
peers: 3000
k: 5
metric: delay
policies: [{policy: sampled-best-response, sample: 300}]
penalty: 1000
seeds: 1
seed: 1
duration: 1h
warmup: 5m
sample: 5m
join-over: 60s
network:
  latency: geographic
churn: {model: exponential, session: 1800s, absence: 200s, begin: 60s}
