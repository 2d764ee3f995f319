# yaml-language-server: $schema=scenario.schema.json
description: If 30 % of 2,000 peers crash at once, how many paths fail, and how long does each policy take to recover?
mode: protocol
protocol: {view: partial}
peers: 2000
policies: [bounded-best-response, close-random, k-random]
k: 4
duration: 8m
faults: {fault: crash, peers: 30%, from: 5m}
