peers: 20
network:
	latency: geographic
