peers: 20
k: 3
policies: [k-rondom, best-reponse, {policy: dijkstra}]
