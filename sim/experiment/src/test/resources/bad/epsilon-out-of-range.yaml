peers: 20
k: 3
policies:
  - {policy: epsilon-best-response, epsilon: 1.5}
  - {policy: epsilon-best-response, epsilon: -0.1, as: b}
  - {policy: epsilon-best-response, epsilon: small, as: c}
