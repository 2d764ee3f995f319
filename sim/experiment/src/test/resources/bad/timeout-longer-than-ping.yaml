mode: protocol
peers: 20
k: 3
policies: [k-random]
protocol: {ping: 500ms, ping-timeout: 3s}
