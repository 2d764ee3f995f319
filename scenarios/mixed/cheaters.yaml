# yaml-language-server: $schema=../scenario.schema.json
name: cheaters
description: >
  What do peers gain by announcing twice the true cost of their links, and what do the others lose? After Figure 5 of the CoNEXT
  2008 paper, with 16 of 50 peers cheating.
# Variations, each with --set:
#   misbehaviour.share=0.02        only one peer cheats
#   misbehaviour.cost-factor=10    announce ten times the true cost; 0.5 makes links look better than they are
#   misbehaviour.hide=0.5          hide half of the links
#   misbehaviour.relay=false       forward nothing
#   misbehaviour.audit=far-end     audit announcements; also misbehaviour.audit=coordinates
#   mode=protocol                  simulate every message. The far end of a link then objects if its cost is understated,
#                                  unless you also set protocol.two-way=false, as in the paper.
compare: {by: liars-cost-to-honest, among: k}
mode: game
peers: 50
k: [2, 5, 8]
metric: delay
policies: [best-response]
seeds: 10
seed: 1
network:
  latency: geographic
misbehaviour: {share: 0.32, cost-factor: 2}
