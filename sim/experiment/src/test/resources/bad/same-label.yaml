peers: 20
k: 3
metric: [delay, delay]
policies:
  - {policy: epsilon-best-response, epsilon: 0.1}
  - {policy: epsilon-best-response, epsilon: 0.2}
  - {policy: k-random, as: k-closest}
  - k-closest
