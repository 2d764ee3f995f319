peers: 20
k: 3
policies: &p [k-random, *p]
