mode: protocol
peers: [20, 50]
k: 3
duration: 30m
policies: [k-random]
faults:
  - {fault: loss, from: 30m}
  - none
