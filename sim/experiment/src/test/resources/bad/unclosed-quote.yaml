name: "quickstart
peers: 20
