name: silent-peers
peers: 8
k: 2
seeds: 1
policies: [k-regular]
misbehaviour: {share: 0.25, cost-factor: 1, relay: false}
network: {latency: euclidean}
