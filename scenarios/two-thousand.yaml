# yaml-language-server: $schema=scenario.schema.json
description: >
  Which policy gives the shortest paths among 2,000 peers that join and leave, and how much control traffic does it need?
  Every message is simulated.
mode: protocol    # simulates every message
peers: 2000
k: 6    # links per peer, on average
policies: [bounded-best-response, close-random, bitcoin]
protocol: {view: partial}    # a peer knows only 30 others
churn: {model: exponential, session: 30m, absence: 5m}
duration: 26m    # simulated time
warmup: 18m    # the first part of that time, which is not measured
sample: 2m    # how often the paths are measured
seeds: 3    # repetitions, each on a different network
