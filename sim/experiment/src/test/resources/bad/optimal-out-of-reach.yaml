peers: [12, 60]
k: 2..10
policies: [best-response, optimal]
