# yaml-language-server: $schema=../../scenario.schema.json
name: membership
description: Which gossip protocol keeps the most pairs of peers connected under churn, and for how much traffic?
measures: [views.py]
compare: {by: unreachable-share}
mode: protocol
protocol: {view: partial, upkeep: none, boot-delay: 10s, epoch: 10s}
peers: 150
k: 8
policies:
  - {policy: cyclon.py, as: cyclon}
  - {policy: newscast.py, as: newscast}
  - {policy: brahms.py, as: brahms}
  - {policy: random_links.py, as: random-links}
seeds: 3
churn: {model: exponential, session: 10m, absence: 1m}
applications: {application: graph, measures: clustering}
join-over: 10s # no longer than boot-delay, so that first contacts are drawn from all peers
warmup: 2m
duration: 4m
sample: 7s
