# yaml-language-server: $schema=../../scenario.schema.json
name: balanced
description: Do the recommended forms of best response lead SCRamble once it has settled, and who is cut off without the busiest tenth?
compare: {against: scramble}
mode: game
peers: 1000
k: [6, 8]
policies:
  - balanced-best-response
  - bounded-best-response
  - scramble
seeds: 6
network: {latency: geographic}
applications: {application: graph, measures: "degrees, removal", removed: 10%}
game: {start: joins, epochs: 200}
