peers: 20
k: 3
policies: [k-random]
game: {epochs: 5, measure-epochs: 6}
