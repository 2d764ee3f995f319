#!/bin/sh
# The commands behind path-delay.md, by section. Run the ones that you need from the top of the repository.

# Fifty peers on measured delays
./egoist sim run scenarios/rivals.yaml --set network.latency='{model: matrix, data: planetlab}' --set seeds=10 --set 'game={epochs: 60, warmup-epochs: 40, measure-epochs: 20}' --out results/rivals
./egoist sim run scenarios/rivals.yaml --set network.latency='{model: matrix, data: wonderproxy}' --set k=8 --set 'game={epochs: 60, warmup-epochs: 40, measure-epochs: 20}' --out results/rivals-cities

# Does the lead hold as overlays grow?
./egoist sim run scenarios/large/sizes.yaml --out results/sizes
./egoist sim run scenarios/large/scaling.yaml --set seeds=6 --out results/scaling    # slow

# How large is the lead?
./egoist sim run scenarios/findings/runs/balanced.yaml --out results/balanced    # slow
./egoist sim run scenarios/findings/runs/balanced.yaml --set k=8 --set game.epochs=800 --only policy=scramble --out results/balanced-longer    # slow
./egoist sim run scenarios/findings/runs/hubs.yaml --out results/hubs    # slow
./egoist sim run scenarios/findings/runs/hubs.yaml --set k=8 --only 'policy=best-response-limited|scramble-limited' --out results/hubs-more-links    # slow

# How many links does a node need?
./egoist sim run scenarios/quickstart.yaml --set peers=10,50,200 --set k=4,6,8 --set policies=balanced-best-response,full-mesh --out results/degrees

# Block chains and hash tables
./egoist sim run scenarios/paths/baselines.yaml --out results/baselines

# Under churn
./egoist sim run scenarios/faults/rivals-churn.yaml --set network.latency='{model: matrix, data: planetlab, apart: 1ms}' --set seeds=10 --out results/rivals-churn
