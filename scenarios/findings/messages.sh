#!/bin/sh
# The commands behind messages.md, by section. Run the ones that you need from the top of the repository.

# Links and rules
./egoist sim run scenarios/messages/forwarding.yaml --set network.latency='{model: matrix, data: planetlab}' --set seeds=5 --out results/forwarding
./egoist sim compare results/forwarding --against best-response-both-ways --measure tree-62/propagation-p90-ms

# Floods with validation
./egoist sim run scenarios/messages/rivals-messages.yaml --set network.latency='{model: matrix, data: planetlab}' --set seeds=5 \
  --only 'policy=best-response|best-response-both-ways|best-response-hubs|scramble|perigee-subset|close-random|random-both-ways|full-mesh' --out results/messages

# Trees under faults
./egoist sim run scenarios/messages/trees.yaml --set network.latency='{model: matrix, data: planetlab}' --out results/trees
./egoist sim run scenarios/findings/runs/trees-slow.yaml --out results/trees-slow
./egoist sim run scenarios/findings/runs/trees-withheld.yaml --out results/trees-withheld
./egoist sim run scenarios/findings/runs/trees-churn.yaml --out results/trees-churn
./egoist sim run scenarios/messages/trees.yaml --set network.latency='{model: matrix, data: planetlab}' --set network.loss=0.05 --out results/trees-loss

# Under load
./egoist sim run scenarios/messages/load.yaml --out results/load
./egoist sim run scenarios/findings/runs/load-62.yaml --out results/load-62
./egoist sim run scenarios/messages/load.yaml --set misbehaviour='{share: 0.2, relay: false}' --only 'servers = 0% and rate = 1.875' --out results/load-withheld

# On idle links
./egoist sim run scenarios/messages/pieces.yaml --out results/pieces
./egoist sim run scenarios/messages/trees-rivals.yaml --set network.latency='{model: matrix, data: planetlab}' --set sweep.network.loss='[0, 0.05]' --out results/trees-rivals
./egoist sim run scenarios/findings/runs/trees-rivals-withheld.yaml --out results/trees-rivals-withheld
./egoist sim run scenarios/findings/runs/trees-rivals-slow.yaml --out results/trees-rivals-slow
