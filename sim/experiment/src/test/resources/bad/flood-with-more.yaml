mode: protocol
workload: flood
peers: 100
k: 5
metric: [delay, load]
policies: [k-random, best-response]
churn: {model: exponential, session: 100s, absence: 10s}
faults: {fault: loss, probability: 0.1}
applications: [updates]
sample: 60s
warmup: 70s
duration: 200s
