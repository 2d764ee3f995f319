# yaml-language-server: $schema=../../scenario.schema.json
name: budget-short-sessions
description: Does a small budget hold if peers stay for only three minutes?
compare: {by: path-cost, against: gossipsub}
mode: protocol
protocol: {view: partial}
peers: 200
k: 8
metric: delay
# A number in a label is the budget.
policies:
  - {policy: bounded-best-response, budget-kbps: 2, as: bounded-2}
  - gossipsub
penalty: 1000
seeds: 3
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
game: {exact-up-to: 500}
network:
  latency: geographic
churn: {model: exponential, session: 3m, absence: 1m, crashes: 0.5}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
