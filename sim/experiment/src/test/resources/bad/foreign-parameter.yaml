peers: 20
k: 3
policies:
  - {policy: k-random, epsilon: 0.1}
  - {policy: best-response, eps: 0.1}
  - {policy: hybrid-best-response, donatd: 2}
