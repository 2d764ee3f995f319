# yaml-language-server: $schema=../scenario.schema.json
name: rivals-churn
description: >
  How do the policies of other overlay systems compare while peers join and leave? Simulates every message and measures path
  costs, changes of links and control traffic. Every policy has k directed links for each peer.
compare: {by: path-cost}
mode: protocol
peers: 50
k: 4
metric: delay
penalty: 0    # 'cost' then charges for missing paths, as in the EGOIST papers
policies:
  - best-response
  - {policy: best-response, links: both-ways, most-links: 7, as: best-response-both-ways}
  - hybrid-best-response
  - k-random
  - k-closest
  - perigee-subset
  - close-random
  - scramble
  - x-bot
  - gossipsub
  - gossipsub-unscored
  - t-man
seeds: 3
seed: 1
duration: 30m
warmup: 10m
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m}
