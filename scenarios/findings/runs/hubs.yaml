# yaml-language-server: $schema=../../scenario.schema.json
name: hubs
description: Does two-way best response keep its lead over SCRamble if no peer may have more than ten links? The other settings are those of scenarios/large/scaling.yaml.
compare: {against: scramble-limited}
mode: game
peers: 1000
k: 5
metric: delay
policies:
  - {policy: best-response-both-ways, swaps: block}
  - {policy: best-response-both-ways, swaps: block, most-links: 10, as: best-response-limited}
  - scramble
  - {policy: scramble, most-links: 10, as: scramble-limited}
seeds: 6
network:
  latency: geographic
game: {start: joins, epochs: 40}
