mode: protocol
peers: 20
k: 3
policies: [k-random]
duration: 60
protocol: {ping: 35, epoch: "60"}
