workload: flood
peers: 100
k: 5
metric: delay
policies: [k-random]
warmup: 1m
mode: game
