# --set k
# --set =5
# --set a..b=1
# --set policies[7]=k-random
# --set peers.first=1
# --set peers[0]=1
peers: 20
k: 3
policies: [k-random]
