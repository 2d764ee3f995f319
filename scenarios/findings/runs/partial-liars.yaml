# yaml-language-server: $schema=../../scenario.schema.json
name: partial-liars
description: What do peers that report a tenth of their distances cost the others, if each peer knows only 30 others?
compare: {by: path-cost, against: scramble}
mode: protocol
protocol: {view: partial}
peers: 500
k: 6
policies: [bounded-best-response, scramble, close-random]
seeds: 5
duration: 26m
warmup: 18m
sample: 2m
churn: {model: exponential, session: 30m, absence: 5m}
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
misbehaviour: {cost-factor: 0.1}
sweep:
  misbehaviour.share: [0%, 1%, 10%]
