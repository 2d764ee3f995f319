peers: 20...40
k: 2 to 8
policies: [k-random]
