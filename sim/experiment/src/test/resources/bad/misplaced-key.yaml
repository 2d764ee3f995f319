peers: 20
k: 3
policies: [k-random]
latency: geographic
ping: 30s
