peers: 20
k: 20
policies: [k-random]
