# yaml-language-server: $schema=../../scenario.schema.json
name: landmarks
description: >
  Can a short policy that reads the distances to landmarks match bounded best response among 2,000 peers?
# With partial views, under the churn of two-thousand.yaml:
#   egoist sim run landmarks.yaml --allow-programs --set mode=protocol --set protocol.view=partial --set 'churn={model: exponential, session: 30m, absence: 5m}'
# landmarks.py chooses the same links as Landmarks.java.
mode: game
peers: 2000
k: 6
seeds: 3
policies:
  - bounded-best-response
  - {policy: Landmarks.java, most-links: 10}    # the limit of the built-in policy at k = 6
game: {epochs: 30, measure-epochs: 5}
duration: 26m
warmup: 18m
sample: 2m
