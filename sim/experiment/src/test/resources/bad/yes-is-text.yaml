peers: 20
k: 3
policies: [k-random]
protocol: {sync: yes}
