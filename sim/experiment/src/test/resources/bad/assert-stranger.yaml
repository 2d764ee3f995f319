name: asks-after-a-stranger
peers: 20
k: 3
policies: [k-random, best-response]
assert: cost.best-respnse < cost.k-random
