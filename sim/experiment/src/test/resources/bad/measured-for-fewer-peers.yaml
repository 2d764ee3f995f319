# Each file holds three nodes, as a run would find out with its first peer beyond them.
peers: 5
k: 2
policies: [k-random]
mode: protocol
preferences: {model: file, file: three-nodes.csv}
churn: {model: trace, file: three-sessions.csv}
network:
  latency: geographic
  load: {model: matrix-mean, file: three-nodes.csv}
  bandwidth: {model: matrix, file: three-nodes.csv}
