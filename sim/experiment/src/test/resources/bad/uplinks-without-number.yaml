peers: 20
k: 3
policies: [k-random]
applications:
  - application: propagation
    uplinks: europe, asia 15.7
