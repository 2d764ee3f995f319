peers:20
k: 3
