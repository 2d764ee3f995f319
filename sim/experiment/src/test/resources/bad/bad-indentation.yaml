peers: 20
network:
  latency: geographic
   loss: 0.1
k: 3
