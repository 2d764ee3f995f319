peers: 50..20
k: 8..2 step 2
policies: [k-random]
