# yaml-language-server: $schema=../scenario.schema.json
name: eclipse
description: >
  Can a tenth of the peers cut honest ones off from each other? In one attack, each attacker opens k links and announces a hundredth
  of their cost, to attract links and routes. In the other, each opens a link to every honest peer that has room, to occupy its
  slots. With k links and true costs, the attackers are nearly ordinary peers. The measures are in measures-summary.csv.
# Limits on links are the systems' own: 20 in-links in Perigee, a mesh of 12 in GossipSub, 125 links in Bitcoin and 512 in Cardano.
# Other policies that use links both ways get ten links. eclipse-limits.yaml varies the limit.
compare: {by: cut-off-without-group, against: best-response}
mode: game
peers: 100
k: 6
metric: delay
policies:
  - best-response
  - balanced-best-response
  - {policy: best-response, links: both-ways, in-links: 2.5, as: best-response-both-ways}
  - hybrid-best-response
  - sampled-best-response
  - {policy: bounded-best-response, most-links: 10}
  - k-random
  - k-regular
  - k-closest
  - t-man
  - chord
  - chord-pns
  - kademlia
  - kademlia-pns
  - mercury
  - {policy: perigee-subset, most-links: 23}
  - {policy: perigee-vanilla, most-links: 23}
  - {policy: perigee-ucb, most-links: 23}
  - {policy: scramble, in-links: 2.5}
  - {policy: close-random, in-links: 2.5}
  - {policy: x-bot, in-links: 2.5}
  - {policy: gossipsub, most-links: 12}
  - {policy: cardano, most-links: 512}
  - gossipsub-unscored
  - bitcoin
  - short-random-rings
  - random-regular
groups:
  attackers:
    share: 10%
    policy: eclipse-attacker
    misbehaviour: {cost-factor: 1}
sweep:
  opens: {key: groups.attackers.policy.opens, values: [few, all]}
  announced: {key: groups.attackers.misbehaviour.cost-factor, values: [1, 0.01]}
where: opens = few or announced = 1
applications:
  - {application: eclipse, group: attackers}
seeds: 3
seed: 1
network:
  latency: geographic
game: {epochs: 40, warmup-epochs: 20, measure-epochs: 5}
