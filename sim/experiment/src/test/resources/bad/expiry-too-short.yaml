mode: protocol
peers: 20
k: 3
policies: [k-random]
protocol: {expiry: 60s, refresh: 30s}
