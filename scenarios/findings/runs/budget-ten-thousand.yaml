# yaml-language-server: $schema=../../scenario.schema.json
name: budget-ten-thousand
description: Does bounded best response with a small budget beat SCRamble among 10,000 peers?
compare: {by: path-cost, against: scramble-limited}
mode: protocol
protocol: {view: partial}
peers: 10000
k: 8
metric: delay
# A number in a label is the budget.
policies:
  - {policy: bounded-best-response, budget-kbps: 1.2, as: bounded-1.2}
  - {policy: scramble, in-links: 2.5, as: scramble-limited}
penalty: 1000
seeds: 1
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
game: {exact-up-to: 500}
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m, crashes: 0.5, begin: 60s}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
