#!/bin/sh
# The commands behind bounded.md, by section. Run the ones that you need from the top of the repository.

# What does control traffic buy?
./egoist sim run scenarios/large/budget.yaml --set seeds=3 --out results/budget    # slow
./egoist sim run scenarios/findings/runs/budget-planetlab.yaml --out results/budget-planetlab    # slow
./egoist sim run scenarios/findings/runs/budget-ten-thousand.yaml --out results/budget-ten-thousand    # slow

# Does the lead hold with real sizes?
./egoist sim run scenarios/findings/runs/budget-real-sizes.yaml --out results/budget-real-sizes    # slow

# Baselines without limits
./egoist sim run scenarios/large/rivals-ten-thousand.yaml --set 'policies[0].redundancy=0' --set seeds=3 --out results/rivals-ten-thousand    # slow
./egoist sim run scenarios/large/rivals-ten-thousand.yaml --set 'policies[0].redundancy=0' --out results/rivals-ten-thousand-first    # slow
./egoist sim run scenarios/findings/runs/rivals-learning.yaml --out results/rivals-few-messages
./egoist sim run scenarios/findings/runs/rivals-many-messages.yaml --out results/rivals-many-messages    # slow
./egoist sim run scenarios/findings/runs/rivals-learning.yaml --set 'churn={model: none}' --out results/rivals-no-churn
./egoist sim run scenarios/findings/runs/rivals-all-sources.yaml --out results/rivals-all-sources    # slow

# What does bounded knowledge cost?
./egoist sim run scenarios/findings/runs/bounded-removal.yaml --out results/bounded
./egoist sim run scenarios/findings/runs/bounded-removal.yaml --set peers=10000 --only 'policy!=exact' --out results/bounded-10000
./egoist sim run scenarios/findings/runs/bounded-planetlab.yaml --out results/bounded-planetlab
./egoist sim run scenarios/findings/runs/bounded-virtual-1000.yaml --out results/bounded-virtual-1000
./egoist sim run scenarios/findings/runs/bounded-virtual.yaml --set peers=10000 --out results/bounded-virtual
./egoist sim run scenarios/large/hundred-thousand.yaml --set seeds=2 --out results/bounded-100000
./egoist sim run scenarios/findings/runs/bounded-virtual.yaml --out results/bounded-virtual-100000
./egoist sim run scenarios/large/partial-views.yaml --set policies='{policy: bounded-best-response, redundancy: 0}' --out results/partial-views    # slow
./egoist sim run scenarios/large/hundred-thousand-churn.yaml --set policies='{policy: bounded-best-response, redundancy: 0}' --set peers=1000 --set seeds=3 --set game.exact-up-to=500 --out results/thousand-churn
./egoist sim run scenarios/large/hundred-thousand-churn.yaml --set policies='{policy: bounded-best-response, redundancy: 0}' --set peers=10000 --out results/ten-thousand-churn    # slow
./egoist sim run scenarios/large/hundred-thousand-churn.yaml --set policies='{policy: bounded-best-response, redundancy: 0}' --out results/hundred-thousand-churn    # slow

# How fast does a random overlay improve?
./egoist sim run scenarios/findings/runs/from-bitcoin.yaml --out results/from-bitcoin

# Weak points
./egoist sim run scenarios/findings/runs/bounded-churn.yaml --out results/bounded-churn
./egoist sim run scenarios/findings/runs/bounded-noise.yaml --out results/bounded-noise
./egoist sim run scenarios/findings/runs/bounded-lies.yaml --out results/bounded-lies
./egoist sim run scenarios/findings/runs/budget-short-sessions.yaml --out results/budget-short-sessions
