# yaml-language-server: $schema=../../scenario.schema.json
description: The crashes of scenarios/faults/failures.yaml among 5,000 peers, each of which knows only 30 others.
mode: protocol
protocol: {view: partial}
peers: 5000
k: 6
policies:
  - bounded-best-response
  - {policy: bounded-best-response, redundancy: 0, as: without-redundancy}
  - scramble
  - close-random
seeds: 3
network: {latency: geographic}
join-over: 1m
duration: 12m
warmup: 8m
faults: {fault: crash, peers: 30%, from: 10m}
sweep: {faults.peers: [30%, busiest 10%]}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
