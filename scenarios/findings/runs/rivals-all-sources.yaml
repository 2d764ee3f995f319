# yaml-language-server: $schema=../../scenario.schema.json
name: rivals-all-sources
description: How well do Perigee and Cardano learn if every peer publishes, without churn?
compare: {by: messages-p90-ms}
mode: protocol
protocol: {view: partial}
peers: 1000
k: 8
metric: delay
policies: [perigee-subset, cardano]
penalty: 1000
seeds: 1
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
network:
  latency: geographic
churn: {model: none}
messages: {rate: 1.67, kbytes: 1, sources: 1000, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
