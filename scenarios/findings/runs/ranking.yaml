# yaml-language-server: $schema=../../scenario.schema.json
name: ranking
description: Does the generated network rank policies as a measured one does? Run it once with each.
compare: {against: best-response-both-ways}
mode: game
peers: 300
k: 6
metric: delay
policies: [best-response-both-ways, best-response, bounded-best-response, scramble, close-random, perigee-subset, k-random]
seeds: 5
network:
  latency: geographic
game: {start: joins, epochs: 40}
