peers: 20
k: 3
policies: [k-random]
network: {latency: euclidean}
applications:
  - application: propagation
    uplinks: europe 20
