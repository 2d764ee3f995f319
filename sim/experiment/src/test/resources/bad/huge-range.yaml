peers: 2..90000
k: 3
policies: [k-random]
