# yaml-language-server: $schema=../scenario.schema.json
name: newcomers
description: >
  What is the cost in an overlay built by each policy, and what is the cost for a peer that joins it with another policy? After
  Table I and Figure 3 in section V of the journal paper (IEEE/ACM Transactions on Networking, 2011). The measure
  newcomer-cost-ratio in measures-summary.csv is relative to best response. The network grows by preferential attachment, as in
  the BRITE topology generator.
# For the table's PlanetLab column, add --set network.latency='{model: matrix, data: planetlab}'.
compare: {by: "newcomer-cost-ratio:k-closest"}
mode: game
peers: 50
k: [2, 3, 5, 11, 23]
metric: delay
policies: [k-random, k-regular, k-closest, best-response]
seeds: 5
seed: 1
network:
  latency: barabasi-albert
game: {newcomers: 100}
