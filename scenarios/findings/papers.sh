#!/bin/sh
# The commands behind papers.md, by section. Run the ones that you need from the top of the repository.

# Delay, load and bandwidth
./egoist sim run scenarios/planetlab.yaml --out results/delay
./egoist sim run scenarios/knowledge/coordinates.yaml --set network.latency='{model: matrix, data: planetlab}' --set seeds=5 --out results/coordinates
./egoist sim run scenarios/paths/cloud-measured.yaml --set k=2 --out results/cloud

# Re-wiring
./egoist sim run scenarios/faults/rewirings.yaml --out results/rewirings

# Churn
./egoist sim run scenarios/findings/runs/papers-churn.yaml --out results/churn

# Lies
./egoist sim run scenarios/findings/runs/papers-lies.yaml --out results/lies-double
./egoist sim run scenarios/findings/runs/papers-lies.yaml --set misbehaviour.cost-factor=0.5 --out results/lies-half

# Control traffic
./egoist sim run scenarios/knowledge/overhead.yaml --set peers=200 --set policies=best-response --set seeds=1 --out results/overhead

# Mean and worst target
./egoist sim run scenarios/knowledge/newcomers.yaml --set network.latency='{model: matrix, data: planetlab}' --set k=2 --out results/newcomers
./egoist sim run scenarios/paths/real-time.yaml --set network.latency='{model: matrix, data: planetlab}' --set 'k=[2, 5]' --out results/real-time

# Sampling
./egoist sim run scenarios/knowledge/sampling.yaml --set network.latency='{model: matrix, data: planetlab}' --out results/sampling

# Applications
./egoist sim run scenarios/findings/runs/papers-updates.yaml --out results/updates
./egoist sim run scenarios/messages/applications.yaml --set network.latency='{model: matrix, data: planetlab}' --out results/applications
./egoist sim run scenarios/findings/runs/papers-multipath.yaml --out results/multipath
./egoist sim run scenarios/messages/broadcast.yaml --out results/broadcast
