peers: 20.5
k: 2.5
policies: [k-random]
