# yaml-language-server: $schema=../scenario.schema.json
name: thousand-churn
description: >
  Does the protocol work with 1,000 peers that join and leave? Simulates every join, ping, announcement, link and decision. The
  churn rate, 0.001 events per peer and second, is the highest at which plain best response does well in the CoNEXT 2008 paper. An
  unreachable peer counts as a delay of one second.
# For a whole hour, add --set duration=1h; for 3,000 peers, --set peers=3000.
mode: protocol
peers: 1000
k: 5
metric: delay
policies: [{policy: best-response, swaps: block}]
penalty: 1000
seeds: 1
seed: 1
duration: 10m
warmup: 5m
sample: 1m
join-over: 60s
network:
  latency: geographic
churn: {model: exponential, session: 1800s, absence: 200s, begin: 60s}
