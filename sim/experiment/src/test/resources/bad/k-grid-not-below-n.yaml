peers: [10, 50]
k: 2..12
policies: [k-random, full-mesh]
