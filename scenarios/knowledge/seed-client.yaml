# yaml-language-server: $schema=../scenario.schema.json
name: seed-client
description: >
  How good are the settings of the original EGOIST client of 2009? It pings every 35 s with a timeout of 3 s, replaces one
  randomly drawn link every 60 s, and sends control messages only along outgoing links. Full best response runs with the same
  timers for comparison.
mode: protocol
peers: 50
k: 3
metric: delay
policies: [best-response-one-swap, best-response]
seeds: 3
seed: 1
duration: 60m
warmup: 45m
network:
  latency: geographic
protocol: {flooding: out}
