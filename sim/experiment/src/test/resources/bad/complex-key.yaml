peers: 20
k: 3
policies: [k-random]
? [a, b]
: 1
