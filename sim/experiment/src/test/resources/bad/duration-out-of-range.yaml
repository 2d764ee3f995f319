mode: protocol
peers: 20
k: 3
policies: [k-random]
protocol: {ping: 2d, ping-timeout: 0s}
duration: 1ms
