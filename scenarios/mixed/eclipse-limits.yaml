# yaml-language-server: $schema=../scenario.schema.json
name: eclipse-limits
description: >
  How many links must a peer accept to resist an eclipse attack? Ten attackers among 100 peers link to every honest peer that has
  room. The label of each policy ends in the greatest number of links of a peer. The measures are in measures-summary.csv.
compare: {by: eclipsed}
mode: game
peers: 100
k: 6
policies:
  - {policy: perigee-subset, most-links: 10, as: perigee-subset-10}
  - {policy: perigee-subset, most-links: 14, as: perigee-subset-14}
  - {policy: perigee-subset, most-links: 20, as: perigee-subset-20}
  - {policy: scramble, most-links: 10, as: scramble-10}
  - {policy: scramble, most-links: 14, as: scramble-14}
  - {policy: scramble, most-links: 20, as: scramble-20}
  - {policy: gossipsub, most-links: 10, as: gossipsub-10}
  - {policy: gossipsub, most-links: 14, as: gossipsub-14}
  - {policy: gossipsub, most-links: 20, as: gossipsub-20}
  - {policy: cardano, most-links: 10, as: cardano-10}
  - {policy: cardano, most-links: 14, as: cardano-14}
  - {policy: cardano, most-links: 20, as: cardano-20}
  - {policy: bitcoin, most-links: 10, as: bitcoin-10}
  - {policy: bitcoin, most-links: 14, as: bitcoin-14}
  - {policy: bitcoin, most-links: 20, as: bitcoin-20}
  - {policy: best-response, links: both-ways, most-links: 10, as: best-response-10}
  - {policy: best-response, links: both-ways, most-links: 14, as: best-response-14}
  - {policy: best-response, links: both-ways, most-links: 20, as: best-response-20}
groups:
  attackers: {share: 10%, policy: {policy: eclipse-attacker, opens: all}}
applications:
  - {application: eclipse, group: attackers}
seeds: 6
network:
  latency: geographic
game: {epochs: 40, warmup-epochs: 20, measure-epochs: 5}
