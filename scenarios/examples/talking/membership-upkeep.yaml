# yaml-language-server: $schema=../../scenario.schema.json
name: membership-upkeep
description: How do gossip protocols compare if Egoist opens their links and detects failures?
measures: [views.py]
compare: {by: unreachable-share}
mode: protocol
protocol: {view: partial, epoch: 10s}
peers: 150
k: 8
policies:
  - {policy: cyclon.py, as: cyclon}
  - {policy: t_man.py, as: t-man-circle}
  - {policy: hyparview.py, as: hyparview}
  - {policy: gossipsub-unscored, ring: false, as: gossipsub-unscored}
seeds: 3
churn: {model: exponential, session: 10m, absence: 1m}
applications: {application: graph, measures: clustering}
join-over: 10s
warmup: 2m
duration: 4m
sample: 7s
