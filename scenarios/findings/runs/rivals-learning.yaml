# yaml-language-server: $schema=../../scenario.schema.json
name: rivals-learning
description: How much do the policies that learn from deliveries gain from more messages, or without churn?
compare: {by: messages-p90-ms, against: gossipsub}
mode: protocol
protocol: {view: partial}
peers: 1000
k: 8
metric: delay
policies: [bounded-best-response, scramble, perigee-subset, cardano, gossipsub]
penalty: 1000
seeds: 3
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m, crashes: 0.5, begin: 60s}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
