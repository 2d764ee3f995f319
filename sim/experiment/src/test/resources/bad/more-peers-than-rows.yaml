peers: 5
k: 2
policies: [k-random]
network:
  latency: {model: matrix, file: three.csv}
