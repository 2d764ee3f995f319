# yaml-language-server: $schema=../../scenario.schema.json
name: exposed
description: >
  Does rotating a guard expose more peers than keeping it? With a tenth of attackers, both end with a tenth of the peers exposed.
  But after g guards, the share that has ever had an attacker is about 1 - 0.9^g.
measures: [exposed.py]
compare: {by: ever-exposed}
peers: 200
k: 1
policies:
  - {policy: guard.py, as: keep}
  - {policy: guard.py, minutes: 5, as: rotate}
groups:
  attackers: {share: 10%}
seeds: 5
game: {epochs: 30, warmup-epochs: 0}
