mode: protocol
peers: 20
k: 3
policies: [k-random]
duration: 11m
warmup: 10m
sample: 2m
