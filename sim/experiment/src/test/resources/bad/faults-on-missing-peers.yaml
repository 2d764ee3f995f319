mode: protocol
peers: [20, 50]
k: 3
duration: 30m
policies: [k-random]
faults:
  - {fault: partition, from: 20m, until: 25m, peers: "15-20"}
  - {fault: cut, peers: all, to: "99"}
  - none
