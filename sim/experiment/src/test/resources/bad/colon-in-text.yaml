description: cost: how much?
peers: 20
k: 3
policies: [k-random]
