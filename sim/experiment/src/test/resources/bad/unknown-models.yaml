peers: 20
k: 3
policies: [k-random]
network: {latency: geografic, jitter: {model: gaussian}}
churn: exponental
preferences: {model: ziff}
