# yaml-language-server: $schema=../scenario.schema.json
name: original-client
description: >
  How does the original EGOIST client's algorithm, which replaces one link in each epoch, rank among 2,000 peers? It meets bounded
  best response, SCRamble, Perigee and Bitcoin's random links. Every policy has six directed links for each peer.
mode: game
peers: 2000
k: 6
policies: [best-response-one-swap, bounded-best-response, scramble, perigee-subset, bitcoin]
seeds: 3
game: {epochs: 40}
