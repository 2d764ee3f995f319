# yaml-language-server: $schema=scenario.schema.json
name: quickstart
description: >
  Does best response beat simple policies, and how close does it come to a full mesh? Fifty peers in cities around the world each
  choose k links, on generated delays that resemble those of the Internet.
mode: game
peers: 50
k: 2..8
metric: delay
policies: [k-random, k-closest, k-regular, best-response, full-mesh]
seeds: 10
seed: 1
network:
  latency: geographic
