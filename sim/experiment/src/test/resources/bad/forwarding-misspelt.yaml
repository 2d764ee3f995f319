peers: 10
k: 3
policies: [k-random]
applications:
  - {application: propagation, forwarding: trees}
  - {application: propagation, forwarding: {rule: gossip, mash: 4}, as: b}
  - {application: updates, forwarding: tree}
