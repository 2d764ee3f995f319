mode: protocol
peers: 20
k: 3
policies: [k-random]
duration: 10m
warmup: 10m
