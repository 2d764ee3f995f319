peers: 20
k: *degree
policies: [k-random]
