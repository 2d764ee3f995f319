# --set k=[2, 3
# --set seed=
peers: 20
k: 3
policies: [k-random]
