# yaml-language-server: $schema=../../scenario.schema.json
name: agreement
description: >
  Do real nodes give the results of the simulator? Five policies, one of them in Python, run on 20 PlanetLab hosts, first
  without and then with churn. The data set is downloaded on first use.
mode: [protocol, live]
peers: 20
k: 4
policies:
  - best-response
  - {policy: best-response, links: both-ways, as: best-response-both-ways}
  - bounded-best-response
  - close-random
  - {policy: spread.py, as: spread}
seeds: 5
seed: 1
speed-up: 10
join-over: 30s
warmup: 6m
duration: 11m
sample: 15s
network:
  latency: {model: matrix, data: planetlab}
# With a node's defaults, these periods would be shorter than PlanetLab's longest round trips after the speed-up.
protocol: {link-ping: 30s, path-probe: 60s, keep-alive: 15s, keep-alive-donated: 15s}
churn: {model: exponential, absence: 2m, crashes: 0.5}
sweep:
  session: {key: churn.session, values: [1000d, 20m]} # with the first, no peer leaves
assert: |
  live-ratio(path-cost).best-response > 0.97 where session = 1000d
  live-ratio(path-cost).best-response < 1.03 where session = 1000d
  live-ratio(bits).best-response > 0.9 where session = 1000d
  live-ratio(bits).best-response < 1.1 where session = 1000d
  live-ratio(path-cost).best-response > 0.95 where session = 20m
  live-ratio(path-cost).best-response < 1.05 where session = 20m
  live-ratio(path-cost).best-response-both-ways > 0.97 where session = 1000d
  live-ratio(path-cost).best-response-both-ways < 1.03 where session = 1000d
  live-ratio(bits).best-response-both-ways > 0.9 where session = 1000d
  live-ratio(bits).best-response-both-ways < 1.1 where session = 1000d
  live-ratio(path-cost).best-response-both-ways > 0.95 where session = 20m
  live-ratio(path-cost).best-response-both-ways < 1.05 where session = 20m
  live-ratio(path-cost).bounded-best-response > 0.97 where session = 1000d
  live-ratio(path-cost).bounded-best-response < 1.03 where session = 1000d
  live-ratio(bits).bounded-best-response > 0.9 where session = 1000d
  live-ratio(bits).bounded-best-response < 1.1 where session = 1000d
  live-ratio(path-cost).bounded-best-response > 0.95 where session = 20m
  live-ratio(path-cost).bounded-best-response < 1.05 where session = 20m
  live-ratio(path-cost).close-random > 0.97 where session = 1000d
  live-ratio(path-cost).close-random < 1.03 where session = 1000d
  live-ratio(bits).close-random > 0.9 where session = 1000d
  live-ratio(bits).close-random < 1.1 where session = 1000d
  live-ratio(path-cost).close-random > 0.95 where session = 20m
  live-ratio(path-cost).close-random < 1.05 where session = 20m
  live-ratio(path-cost).spread > 0.97 where session = 1000d
  live-ratio(path-cost).spread < 1.03 where session = 1000d
  live-ratio(bits).spread > 0.9 where session = 1000d
  live-ratio(bits).spread < 1.1 where session = 1000d
  live-ratio(path-cost).spread > 0.95 where session = 20m
  live-ratio(path-cost).spread < 1.05 where session = 20m
