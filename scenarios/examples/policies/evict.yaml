# yaml-language-server: $schema=../../scenario.schema.json
name: evict
description: >
  Does closing in-links help against attackers that occupy every free slot? Both scripts choose their links like Cardano.
  A full peer of cardano.py refuses requests, and one of evict.py makes room. A label ends in the limit on links.
compare: {by: eclipsed}
peers: 100
k: 6
policies:
  - {policy: cardano.py, most-links: 10, as: refuse-10}
  - {policy: evict.py, most-links: 10, as: evict-10}
  - {policy: cardano.py, most-links: 14, as: refuse-14}
  - {policy: evict.py, most-links: 14, as: evict-14}
groups:
  attackers: {share: 10%, policy: {policy: eclipse-attacker, opens: all}}
applications:
  - {application: eclipse, group: attackers}
seeds: 6
game: {epochs: 40, warmup-epochs: 20, measure-epochs: 5}
