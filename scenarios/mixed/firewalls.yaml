# yaml-language-server: $schema=../scenario.schema.json
name: firewalls
description: >
  How do the policies fare if 80 % of the peers accept no links, as behind a firewall or a NAT router? Such a peer can receive data
  only over links that it opens and that are used both ways. The same peers are also measured in a network in which all accept links.
compare: {by: propagation-p90-ms}
mode: game
peers: 100
k: 8
policies:
  - best-response
  - {policy: best-response, links: both-ways, as: best-response-both-ways}
  - {policy: close-random, close: 0, as: random-both-ways}
  - close-random
  - {policy: gossipsub, validation: 50ms}
  - {policy: perigee-subset, validation: 50ms}
groups:
  home: {share: 80%, accepts-links: false}
sweep:
  accepts: {key: groups.home.accepts-links, values: [true, false]}
seeds: 5
network:
  latency: geographic
applications:
  - {application: propagation, message-kbytes: 62}
game: {epochs: 40}
