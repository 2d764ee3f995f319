peers:
k: 3
policies:
network:
