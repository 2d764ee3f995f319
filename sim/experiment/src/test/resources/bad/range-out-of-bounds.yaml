peers: 1..3
k: 0..2
policies: [full-mesh]
