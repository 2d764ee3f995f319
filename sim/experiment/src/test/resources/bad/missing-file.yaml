peers: 20
k: 3
policies: [k-random]
network:
  latency: {model: matrix, file: no/such/matrix.csv}
preferences: {model: file, file: weights.csv}
