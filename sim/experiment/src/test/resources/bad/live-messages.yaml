mode: [protocol, live]
policies: [best-response]
peers: 10
k: 4
messages: {rate: 1, downlink-mbps: 10, sending: shared, slow-start: true}
groups:
  slow: {share: 0.2, downlink-mbps: 1}
