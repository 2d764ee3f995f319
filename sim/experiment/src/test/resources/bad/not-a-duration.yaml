mode: protocol
peers: 20
k: 3
policies: [k-random]
duration: 1 month
warmup: soon
sample: -5s
protocol: {ping: 35mss}
