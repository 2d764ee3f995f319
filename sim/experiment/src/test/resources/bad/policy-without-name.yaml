peers: 20
k: 3
policies:
  - {epsilon: 0.1}
  - {polcy: k-random}
