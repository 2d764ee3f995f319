# --set peeers=30
# --set protocol.pnig=3s
peers: 20
k: 3
policies: [k-random]
