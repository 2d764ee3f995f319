#!/bin/sh
# The commands behind attacks.md, by section. Run the ones that you need from the top of the repository.

# False announcements
./egoist sim run scenarios/mixed/rivals-cheaters.yaml --set network.latency='{model: matrix, data: planetlab}' --set seeds=15 --only 'misbehaviour.cost-factor=0.1' --out results/rivals-lies

# False distances with partial views
./egoist sim run scenarios/findings/runs/partial-liars.yaml --out results/partial-liars    # slow
./egoist sim run scenarios/findings/runs/partial-liars.yaml --set peers=490 --set network.latency='{model: matrix, data: planetlab}' --out results/partial-liars-planetlab    # slow
# Eclipse attacks
./egoist sim run scenarios/mixed/eclipse.yaml --set network.latency='{model: matrix, data: planetlab, apart: 1ms}' --out results/eclipse

# The limit on links decides
./egoist sim run scenarios/mixed/eclipse-limits.yaml --set network.latency='{model: matrix, data: planetlab, apart: 1ms}' --out results/eclipse-limits
./egoist sim run scenarios/examples/policies/evict.yaml --allow-programs --out results/evict
