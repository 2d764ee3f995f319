# The CSV files beside this one were written by commit 8e34d90, before large games had code of their own.
# One value is corrected: in the first epoch of k-closest, links_changed also counts the links of the ring.
name: small-games
peers: 40
k: 5
metric: [delay, load]
policies:
  - k-random
  - k-closest
  - {policy: close-random, most-links: 7}
  - {policy: best-response, links: both-ways, most-links: 8}
  - {policy: sampled-best-response, sample: 5, links: both-ways}
seeds: 1
game: {epochs: 4, measure-epochs: 2}
