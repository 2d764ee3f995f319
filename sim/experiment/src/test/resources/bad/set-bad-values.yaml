# --set k=many
# --set network.loss=2
# --set policies[0].epsilon=0.1
peers: 20
k: 3
policies: [k-random]
