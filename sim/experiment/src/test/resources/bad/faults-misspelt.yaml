mode: protocol
peers: 20
k: 3
policies: [k-random]
faults:
  - {fault: lost, probability: 0.1}
  - {fault: slow, by: 300}
  - {fault: pause, peers: 7-3}
  - {fault: duplicate, probability: 1.5}
  - {fault: cut, from: 5m, until: 4m}
