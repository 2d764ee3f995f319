peers: [20, 20]
k: [2, 3, 2]
policies: [k-random]
