peers: 20
k: 3
policies: [k-random]
seed: !!python/object:os.system 1
