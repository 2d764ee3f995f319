peers: 20
k: 3
policies: [k-random]
network:
  latency: {model: matrix, file: ragged.csv}
