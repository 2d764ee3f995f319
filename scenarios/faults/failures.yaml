# yaml-language-server: $schema=../scenario.schema.json
description: Which policy loses the fewest paths when a random 30 % of the peers crash, or the busiest tenth?
mode: protocol
protocol: {defaults: node}
peers: 300
k: 6
policies:
  - best-response
  - best-response-both-ways
  - balanced-best-response
  - bounded-best-response
  - scramble
  - close-random
seeds: 6
network: {latency: geographic}
join-over: 30s
duration: 12m
warmup: 8m
faults: {fault: crash, peers: 30%, from: 10m}
sweep: {faults.peers: [30%, busiest 10%]}
