peers: 20
k: 3
policies: [k-random]
protocol: {pnig: 30s}
network: {lateny: geographic}
game: {rounds: 5}
