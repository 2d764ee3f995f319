# --set k=30
# --set network.latency.model=matrix
# --set network.latency.file=none.csv
peers: 20
k: 3
policies: [k-random]
seeds: 0
