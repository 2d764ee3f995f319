#!/bin/sh
# The commands behind mixed-networks.md, by section. Run the ones that you need from the top of the repository.

# Partial adoption
./egoist sim run scenarios/adoption.yaml --out results/adoption
./egoist sim run scenarios/findings/runs/adoption-paired.yaml --set 'groups.adopters={share: 25%}' --out results/adoption-none
./egoist sim run scenarios/findings/runs/adoption-paired.yaml --out results/adoption-one-way
./egoist sim run scenarios/findings/runs/adoption-paired.yaml --set groups.adopters.policy.links=both-ways --out results/adoption-both-ways
./egoist sim compare results/adoption-none results/adoption-one-way --group adopters --figure path-cost

# Firewalls
./egoist sim run scenarios/mixed/firewalls.yaml --out results/firewalls

# Peers behind NAT
./egoist sim run scenarios/findings/runs/hidden-planetlab.yaml --out results/hidden
