graph [
  directed 0
  node [
    id 0
    label "a"
    host_bandwidth_up "10 Mbit"
  ]
  node [
    id 1
  ]
  node [
    id 2
  ]
  edge [
    source 0
    target 1
    latency "10 ms"
  ]
  edge [
    source 1
    target 2
    latency "500 us"
  ]
]
