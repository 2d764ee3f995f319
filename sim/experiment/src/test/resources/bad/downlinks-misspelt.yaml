peers: 10
k: 3
policies: [k-random]
network: {latency: geographic}
applications:
  - {application: propagation, message-kbytes: 10, downlinks: "eurpe 20"}
