# yaml-language-server: $schema=../scenario.schema.json
name: blocks-and-votes
description: >
  Does a block delay a vote? Votes of 200 bytes are flooded over the uplinks and connections that also carry a block of 1 MB
  every four seconds, by gossip or along a tree.
compare: {by: vote/messages-p90-ms, among: blocks, against: "0"}
mode: protocol
peers: 30
k: 8
policies: [random-regular]
seeds: 10
seed: 1
duration: 130s
warmup: 80s
sample: 10s
network:
  latency: geographic
messages:
  from: 76s
  deadline: 10s
  classes:
    vote: {rate: 2, kbytes: 0.2, forwarding: flood}
    block: {kbytes: 1000, spacing: even}
sweep:
  blocks: {key: messages.classes.block.rate, values: [0, 0.25]}
  rule: {key: messages.classes.block.forwarding, values: [gossip, tree]}
  sending: {key: messages.sending, values: [serial, shared]}
