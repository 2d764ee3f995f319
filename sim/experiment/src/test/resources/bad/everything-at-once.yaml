nmae: x
mode: gmae
peers: 10
k: 10
policies: [k-rondom, {policy: epsilon-best-response, epsilon: 7}]
seeds: 0
network: {latency: euclidean, loss: .inf}
protocol: {ping: 5}
warmup: 1y
