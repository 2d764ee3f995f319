# yaml-language-server: $schema=../scenario.schema.json
name: budget
description: >
  How much control traffic do short paths cost among 1,000 peers that join and leave, if each peer knows only 30 others? Bounded
  best response runs with several budgets, and each baseline with and without its limit of 14 links.
compare: {by: path-cost, against: scramble-limited}
mode: protocol
protocol: {view: partial}
peers: 1000
k: 8
metric: delay
# A number in a label is the budget.
policies:
  - {policy: bounded-best-response, budget-kbps: 1, as: bounded-1}
  - {policy: bounded-best-response, budget-kbps: 1.2, as: bounded-1.2}
  - {policy: bounded-best-response, budget-kbps: 2, as: bounded-2}
  - {policy: bounded-best-response, budget-kbps: 0, as: bounded-unlimited}
  - bounded-best-response
  - scramble
  - {policy: scramble, in-links: 2.5, as: scramble-limited}
  - {policy: scramble, in-links: 2.5, budget-kbps: 1, as: scramble-limited-1}
  - close-random
  - {policy: close-random, in-links: 2.5, as: close-random-limited}
  - x-bot
  - {policy: x-bot, in-links: 2.5, as: x-bot-limited}
  - cardano
  - {policy: cardano, in-links: 2.5, as: cardano-limited}
  - gossipsub
  - {policy: gossipsub, in-links: 2.5, as: gossipsub-limited}
  - perigee-subset
  - {policy: perigee-subset, in-links: 2.5, as: perigee-subset-limited}
penalty: 1000
seeds: 1
seed: 1
duration: 20m
warmup: 15m
sample: 50s
join-over: 60s
game: {exact-up-to: 500}
network:
  latency: geographic
churn: {model: exponential, session: 30m, absence: 3m, crashes: 0.5, begin: 60s}
# SCRamble, Cardano, GossipSub and Perigee score their neighbours by these messages.
messages: {rate: 0.1, kbytes: 1, sources: 10, forwarding: flood, spacing: even, from: 60s, deadline: 10s}
