# yaml-language-server: $schema=scenario.schema.json
name: what-if
description: >
  What another number of links or another policy would do for a running overlay: 'egoist node measurements --out mine.csv' asks its
  members for the round trips they measured, --set network.latency.file=mine.csv gives them to this scenario. Without a file it
  runs on 21 AWS regions, a data set that is downloaded on first use.
mode: game
peers: all
k: 2..4
metric: delay
policies: [best-response, k-closest, k-random, k-regular, full-mesh]
seeds: 10
seed: 1
network:
  latency: {model: matrix, data: aws}
