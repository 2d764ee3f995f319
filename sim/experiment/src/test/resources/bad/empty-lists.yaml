peers: []
k: []
metric: []
policies: []
