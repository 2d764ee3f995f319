# yaml-language-server: $schema=../../scenario.schema.json
name: sorting
description: How does the time that T-Man takes to sort the peers grow with their number? A round lasts one second.
measures: [sorting.py]
compare: {by: sorting, among: n}
peers: [32, 128, 512]
k: 4
policies: [t_man.py]
seeds: 3
game: {epochs: 15, epoch: 1s}
