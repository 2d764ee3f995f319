# yaml-language-server: $schema=../scenario.schema.json
name: sockets
description: Do 1,000 peers with partial views find the same paths on real sockets as in the simulator?
mode: [protocol, live]
protocol: {view: partial}
peers: 1000
k: 8
policies: [{policy: bounded-best-response, budget-kbps: 2}, close-random]
seeds: 1
join-over: 1m
duration: 5m
warmup: 4m
compare: {by: path-cost}
