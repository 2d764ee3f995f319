#!/bin/sh
# The commands behind validation.md, by section. Run the ones that you need from the top of the repository.

# Where they differ: the noise of pings
./egoist sim run scenarios/live/three-modes.yaml --set mode=protocol --set protocol.defaults=node --set peers=100 --set k=4 --set policies=best-response --set seeds=5 \
  --set speed-up=3 --set join-over=2m --set warmup=7m --set duration=9m --set 'faults={fault: reorder, probability: 1}' --set sweep.faults.by=1us,1ms,4ms --out results/ping-noise

# Generated networks
./egoist sim run scenarios/findings/runs/ranking.yaml --out results/ranking
./egoist sim run scenarios/findings/runs/ranking.yaml --set network.latency='{model: matrix, data: planetlab}' --out results/ranking-planetlab

# Generated networks
./egoist sim run scenarios/examples/gain.yaml --set metric=delay,bandwidth,load --only 'n<3000 or seed=0' --out results/gain
./egoist sim run scenarios/examples/gain.yaml --set network.jitter=heavy-tailed --only 'n<3000 or seed=0' \
  --set 'sweep={network.latency: [geographic, transit-stub, barabasi-albert, euclidean]}' --out results/gain-jitter
./egoist sim run scenarios/examples/gain.yaml --set peers=50,490 --set network.latency='{model: matrix, data: planetlab}' --out results/gain-planetlab
./egoist sim run scenarios/examples/gain.yaml --set peers=3000 --set seeds=1 --set network.latency='{model: matrix, data: planetlab, choose: virtual}' --out results/gain-virtual
./egoist sim run scenarios/examples/gain.yaml --set peers=50 --set metric=bandwidth \
  --set 'network={latency: {model: matrix, data: clouds}, bandwidth: {model: matrix, data: clouds-bandwidth}}' --out results/gain-clouds

# Rules with pieces
./egoist sim run scenarios/examples/published/coded-hops.yaml --out results/coded-hops
./egoist sim run scenarios/examples/published/coded-hops.yaml --set k=6,8 --set applications.forwarding=flood --out results/uncoded-hops
./egoist sim run scenarios/examples/published/fragments.yaml --out results/fragments
./egoist sim run scenarios/examples/published/idontwant.yaml --out results/idontwant
