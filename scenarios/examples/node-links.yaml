# yaml-language-server: $schema=../scenario.schema.json
name: node-links
description: >
  Should nodes use their links one way or both ways? Compares the two settings of a node when one, two, a fifth or all
  of the members have an open port.
# For another size, change peers and the ranges of peers behind NAT. For three members, simulate seven and keep four away with a trace.
# To crash a reachable member after 450 s, add this line:
# churn: {model: trace, file: first-crashes.csv, assign: by-name, crashes: 1}
mode: protocol
protocol: {defaults: node}
peers: 50
k: [5, 6]
policies:
  - {policy: best-response, as: one-way}
  - {policy: best-response, links: both-ways, as: two-way}
where: policy = one-way and k = 5 or policy = two-way and k = 6
seeds: 3
seed: 512
duration: 10m
warmup: 7m
network: {latency: geographic}
messages: {rate: 0.5, kbytes: 1, forwarding: tree, from: 6m}
faults:
  - {fault: hidden, peers: 80%}
sweep:
  hidden: {key: "faults[0].peers", values: [1-49, 2-49, 10-49, 0%]}
