peers: 20..40 step 0
k: 3
policies: [k-random]
