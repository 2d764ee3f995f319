#!/bin/sh
# The commands behind failures.md. Run the ones that you need from the top of the repository.

./egoist sim run scenarios/faults/failures.yaml --out results/failures    # slow
./egoist sim run scenarios/faults/failures.yaml --set network.latency='{model: matrix, data: planetlab}' --out results/failures-planetlab    # slow
./egoist sim run scenarios/findings/runs/failures-partial.yaml --out results/failures-partial    # slow
