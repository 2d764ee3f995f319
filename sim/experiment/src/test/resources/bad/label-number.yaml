peers: 20
k: 3
policies:
  - {policy: best-response, as: 7}
