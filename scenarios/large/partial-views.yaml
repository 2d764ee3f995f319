# yaml-language-server: $schema=../scenario.schema.json
name: partial-views
description: >
  What does bounded best response lose if peers learn everything from messages? Compares mode game, in which peers get exact distances
  for free, with peers that each know 30 others, on the same networks and from the same sources.
# With churn:
#   egoist sim run partial-views --set mode=protocol --set peers=1000,10000 --set 'churn={model: exponential, begin: 60s}' --out results/churn
mode: [game, protocol]
protocol: {view: partial}
peers: 10000
k: 4
metric: delay
policies: [bounded-best-response]
penalty: 1000
seeds: 3
seed: 1
duration: 40m
warmup: 30m
sample: 50s
join-over: 60s
network:
  latency: geographic
game: {epochs: 40, measure-epochs: 10, exact-up-to: 500}
