# yaml-language-server: $schema=../../scenario.schema.json
name: mixing
description: >
  Do values mix faster if peers keep changing their neighbours? Both policies end with a random overlay of the same kind.
measures: [mixing.py]
compare: {by: mixing}
peers: 100
k: 2
policies:
  - {policy: shuffle.py, again: false, as: fixed}
  - {policy: shuffle.py, as: changing}
seeds: 5
game: {epochs: 40, warmup-epochs: 0}
