# yaml-language-server: $schema=scenario.schema.json
name: what-if
description: >
  Should a real overlay keep what it runs, or deploy another policy? 'egoist sim what-if' measures the overlay, and runs this
  scenario on its round-trip times. The row 'today' has the present links, and the other policies get as many. To try more links, add
  --set k=6,8. Without network.latency.file, the scenario uses 21 AWS regions, a data set that is downloaded on first use.
mode: game
peers: all
k: today
metric: delay
policies: [best-response, balanced-best-response, bounded-best-response, close-random, k-closest, k-random, k-regular, full-mesh]
today-both-ways: [best-response-both-ways, balanced-best-response, bounded-best-response, close-random, random-regular, full-mesh]
today: true
today-changes: 10    # for other software's links, list the ten best new ones
today-new-k: 6       # without any links, study the k that 'egoist node invite' gives a new overlay
game: {epochs: 0}    # each simulation ends when its cost has settled
protocol: {defaults: node}    # each policy runs as on a node, with the ring that repairs a split overlay
seeds: 10
seed: 1
network:
  latency: {model: matrix, data: aws, coverage: 0}    # members behind NAT have no delays to each other
