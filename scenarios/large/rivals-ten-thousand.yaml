# yaml-language-server: $schema=../scenario.schema.json
name: rivals-ten-thousand
description: >
  How do the policies of other overlays compare among 10,000 peers that join and leave, if each peer knows only 30 others and sends
  only what its own policy needs? Every policy has k directed links for each peer. Small messages are flooded from ten sources.
# Delays are those of shortest paths, which flooded messages follow. An unreachable peer counts as a delay of one second.
compare: {by: messages-p90-ms, against: gossipsub}
mode: protocol
protocol: {view: partial}
peers: 10000
k: 8
metric: delay
policies:
  - bounded-best-response
  - close-random
  - scramble
  - perigee-subset
  - cardano
  - x-bot
  - gossipsub
  - bitcoin
  - t-man
  - k-closest
  - k-random
penalty: 1000
seeds: 1
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m, crashes: 0.5, begin: 60s}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
