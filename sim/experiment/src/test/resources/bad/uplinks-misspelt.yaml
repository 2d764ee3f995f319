peers: 20
k: 3
policies: [k-random]
seeds: 2
applications:
  - {application: propagation, message-kbytes: 100, uplinks: "eurpoe 20, Tokio 10, atlantis 1"}
