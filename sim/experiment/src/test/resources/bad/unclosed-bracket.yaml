peers: 20
policies: [k-random, k-closest
k: 3
