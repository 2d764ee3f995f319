peers: -20
k: -3
policies: [k-random]
seeds: -1
seed: -7
network: {loss: -0.1}
