name: 2024
description: [a, b]
mode: 3
peers: many
k: {from: 2}
policies: 5
seeds: ten
seed: 1.5
network: geographic
protocol: [ping]
