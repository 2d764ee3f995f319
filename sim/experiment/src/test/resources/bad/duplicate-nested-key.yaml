peers: 20
k: 3
policies: [k-random]
protocol:
  ping: 30s
  epoch: 60s
  ping: 40s
