# The overlay on which node/src/test/spread/tcp.py measures the kernel's TCP. The script and KernelTcpTest append the applications.
peers: 20
k: 6
seeds: 1
policies: [{policy: best-response, links: both-ways, in-links: 2}]
network: {latency: geographic}
game: {epochs: 10}
groups:
  sources: {names: [0, 8, 16]}
