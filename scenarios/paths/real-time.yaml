# yaml-language-server: $schema=../scenario.schema.json
name: real-time
description: >
  How short are the longest paths when each peer optimizes for its farthest target, and how few links keep every peer's longest
  path within 220 ms? After Figure 8 in section VIII of the journal paper (IEEE/ACM Transactions on Networking, 2011). In
  measures-summary.csv, path-cost at worst-target answers the first question and directed-links the second.
compare: {by: "path-cost:worst-target"}
mode: game
peers: 50
k: [2, 3, 5, 11, 23]
metric: delay
policies:
  - min-max-best-response
  - best-response
  - k-random
  - k-regular
  - k-closest
  - {policy: variable-degree, target: 220}
where: policy != variable-degree or k = 5
seeds: 3
seed: 1
network:
  latency: geographic
game: {epochs: 20}
