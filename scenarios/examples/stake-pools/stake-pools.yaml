# yaml-language-server: $schema=../../scenario.schema.json
name: stake-pools
description: How fast does a block reach 75 % of the stake, what would another policy gain, and what if one cloud fails?
peers: pools.csv
network: {latency: countries.csv}
preferences: {model: stake}
groups: {aws: {where: provider=aws}}
links: pull
k: 12
policies: [cardano, k-random, k-closest, best-response]
applications:
  - {application: propagation, quantiles: 75%}
  - {application: propagation, quantiles: 75%, without: aws, as: no-aws}
compare: {by: "propagation-p75-ms:median-source"}
seeds: 5
