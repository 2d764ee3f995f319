peers: 20
k: 3
policies:
  - {policy: k-random, as: ""}
  - {policy: k-closest, as: "two\nlines"}
  - {policy: best-response, as: " blank"}
  - {policy: full-mesh, as: "long long long long long long long long long long long long long "}
