peers: 10000000
k: 3
policies: [k-random]
seeds: 99999999999999999999999999
seed: 2147483648
network: {loss: 1.01}
