peers: 20
k: 3
policies: [k-random]
faults: {fault: loss, probability: 0.1}
mode: game
