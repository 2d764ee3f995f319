peers: 1_000
k: 3
policies: [k-random]
game: {epochs: 1_000}
