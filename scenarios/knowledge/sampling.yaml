# yaml-language-server: $schema=../scenario.schema.json
name: sampling
description: >
  What does a joining peer lose by considering only a sample of 295 peers? After Figures 5 to 8 of the technical report
  BUCS-TR-2007-013. In the labels, BR is best response on a uniform sample, BRtp on a sample biased by topology, and the number
  after m is the sample size. The measure newcomer-cost-ratio in measures-summary.csv is relative to best response on all peers.
compare: {by: "newcomer-cost-ratio:BR-m10"}
mode: game
peers: 295
k: 3
metric: delay
policies:
  - best-response
  - k-random
  - k-regular
  - k-closest
  - {policy: sampled-best-response, sample: 6, as: BR-m6}
  - {policy: sampled-best-response, sample: 10, as: BR-m10}
  - {policy: sampled-best-response, sample: 15, as: BR-m15}
  - {policy: sampled-best-response, sample: 20, as: BR-m20}
  - {policy: topology-biased-best-response, sample: 6, drawn: 30, as: BRtp-m6}
  - {policy: topology-biased-best-response, sample: 10, drawn: 50, as: BRtp-m10}
  - {policy: topology-biased-best-response, sample: 15, drawn: 75, as: BRtp-m15}
  - {policy: topology-biased-best-response, sample: 20, drawn: 100, as: BRtp-m20}
where: policy = best-response or policy = k-random or policy = k-regular or policy = k-closest
seeds: 1
seed: 1
network:
  latency: geographic
game: {start: joins, epochs: 4, newcomers: 150}
