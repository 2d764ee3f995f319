peers: 20
k: 3
policies: [k-random]
churn: {model: pareto, session: 10m}
mode: game
