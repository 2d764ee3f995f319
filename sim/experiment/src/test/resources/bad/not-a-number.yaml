peers: 20
k: 3
policies: [k-random]
network: {loss: .nan}
seeds: .NaN
