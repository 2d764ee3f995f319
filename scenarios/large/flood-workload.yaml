# yaml-language-server: $schema=../scenario.schema.json
name: flood-workload
description: >
  How fast is the simulator? Every peer announces 5 fixed random links every 20 s and forwards each announcement that it sees for
  the first time. Any correct simulator delivers 29,634,643 messages in the 120 s after the warm-up. The run prints the messages
  per second at its end. benchmarks/README.md compares other simulators on it.
# To reproduce the workload in another simulator:
# - Draw random numbers from SplitMix64 with state 42, as new SplittableRandom(42).nextLong() does. Let ni(b) = (next >>> 33) % b.
# - For i = 0 ... N-1 in order, draw phase[i] = ni(20000) ms. Then, for j = 0 ... k-1, draw v = ni(N) until v is neither i nor already a
#   neighbour of i, and draw latency = 1 + ni(200) ms.
# - For times in microseconds, as here, add 7919 (k i + j) mod 1000 us to the latency and 7907 i mod 1000 us to the phase.
# - Peer i announces at phase[i] and every 20 s after that. A peer forwards the first copy on all its links, even back to the sender, and counts
#   and drops later copies. There is no loss, churn or processing time.
# - Do not count events at time T or later. Here T is measured from the end of the warm-up.
#
#      N       T  delivered, times in us  in whole ms  arguments
#    100  2400 s               5,940,437    5,940,444  --set peers=100 --set duration=2460s
#    300   120 s               2,676,836    2,676,911  --set peers=300
#   1000   120 s              29,634,643   29,635,632
#   1000  1200 s             297,207,343  297,208,332  --set duration=1260s
#   3000    60 s             133,067,196  133,079,078  --set peers=3000 --set duration=120s
#  10000    20 s             485,239,703  485,359,884  --set peers=10000 --set sample=20s --set warmup=20s --set duration=40s
compare: {by: delivered-messages}
mode: protocol
workload: flood
peers: 1000
k: 5
metric: delay
policies: [k-random]
seeds: 1
seed: 42
sample: 60s
warmup: 60s    # at least 1s, and a multiple of 'sample'
duration: 180s
