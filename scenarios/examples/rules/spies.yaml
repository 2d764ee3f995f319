name: spies
description: How often do spies guess the source of a message? spies.py computes that from the deliveries.
compare: {by: messages-p90-ms, among: rule}
peers: 50
k: 8
policies: [random-regular]
seeds: 3
duration: 130s
warmup: 0s
groups:
  spies: {share: 10%}
messages: {repair: false, rate: 1, source-group: others, deliveries: true}
sweep:
  rule: {key: messages.forwarding, values: [flood, dandelion.py]}
