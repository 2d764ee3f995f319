name: gossipsub-is-a-tuned-variant
mode: game
peers: 50
k: 8
policies:
  - gossipsub
  - {policy: close-random, close: 0, as: random-both-ways}
seeds: 5
network:
  latency: {model: matrix, file: rings-miss-the-short-ring.csv, choose: first}
game: {epochs: 60, warmup-epochs: 40, measure-epochs: 20}
