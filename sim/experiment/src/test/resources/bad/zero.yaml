peers: 0
k: 0
policies: [k-random]
seeds: 0
