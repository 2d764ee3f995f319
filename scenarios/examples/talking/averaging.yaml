# yaml-language-server: $schema=../../scenario.schema.json
name: averaging
description: How fast do peers agree on a mean, with few links and with many? A round lasts one second.
compare: {by: "estimate.sd:10", among: k}
peers: 300
k: [2, 20]
policies: [averaging.py]
seeds: 3
game: {epochs: 10, epoch: 1s}
