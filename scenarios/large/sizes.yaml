# yaml-language-server: $schema=../scenario.schema.json
name: sizes
description: >
  What does best response lose by a threshold, or by considering only a sample of peers, as overlays grow? Peers join one by one
  and then take turns until no link changes, for at most 30 epochs.
# For larger overlays, add --set peers=3000. With 10,000 peers exact best response is slow, so use the sampled policies and fewer epochs.
mode: game
peers: [50, 300, 1000]
k: 5
metric: delay
policies:
  - {policy: epsilon-best-response, epsilon: 0.01, swaps: block}
  - {policy: epsilon-best-response, epsilon: 0.003, swaps: block, as: "BR(0.003)"}
  - {policy: epsilon-best-response, epsilon: 0.003, swaps: block, links: both-ways, as: best-response-both-ways}
  - {policy: sampled-best-response, epsilon: 0.01}
  - {policy: sampled-best-response, links: both-ways, as: sampled-both-ways}
  - {policy: topology-biased-best-response, epsilon: 0.01}
  - k-random
  - k-closest
  - k-regular
  - close-random
  - {policy: close-random, most-links: 7, as: close-random-limited}
  - x-bot
seeds: 1
seed: 1
network:
  latency: geographic
game: {start: joins, epochs: 30, warmup-epochs: 1}
