# yaml-language-server: $schema=../scenario.schema.json
name: messages-subscribers
description: >
  How many copies of a message does the overlay carry for each subscriber, and how fast, if only some peers subscribe? Trees
  cover the subscribers and the relays between them.
compare: {by: messages-p90-ms, among: messages.subscribers}
mode: protocol
peers: 50
k: 8
policies:
  - {policy: best-response, links: both-ways, in-links: 2.5}
seeds: 5
duration: 230s
warmup: 3m
sample: 10s
protocol: {defaults: node}
messages: {rate: 0.5, from: 170s, deadline: 10s}
sweep:
  messages.subscribers: [10%, 100%]
  messages.kbytes: [1, 62, 1000]
assert: |
  measure(messages-delivered-share).best-response > 0.999
  measure(messages-copies).best-response < 3
