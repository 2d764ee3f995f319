graph [
  directed 1
  node [
    id 0
    label "north"
  ]
  node [
    id 1
    label "east"
  ]
  node [
    id 2
    label "south"
  ]
  node [
    id 3
    label "west"
  ]
  node [
    id 4
    label "centre"
  ]
  edge [
    source 0
    target 1
    rtt_ms 80.0
  ]
  edge [
    source 0
    target 2
    rtt_ms 140.0
  ]
  edge [
    source 0
    target 3
    rtt_ms 120.0
  ]
  edge [
    source 0
    target 4
    rtt_ms 100.0
  ]
  edge [
    source 1
    target 0
    rtt_ms 110.0
  ]
  edge [
    source 1
    target 2
    rtt_ms 210.0
  ]
  edge [
    source 1
    target 3
    rtt_ms 46.0
  ]
  edge [
    source 1
    target 4
    rtt_ms 170.0
  ]
  edge [
    source 2
    target 0
    rtt_ms 170.0
  ]
  edge [
    source 2
    target 1
    rtt_ms 240.0
  ]
  edge [
    source 2
    target 3
    rtt_ms 240.0
  ]
  edge [
    source 2
    target 4
    rtt_ms 220.0
  ]
  edge [
    source 3
    target 0
    rtt_ms 150.0
  ]
  edge [
    source 3
    target 1
    rtt_ms 76.0
  ]
  edge [
    source 3
    target 2
    rtt_ms 270.0
  ]
  edge [
    source 3
    target 4
    rtt_ms 204.0
  ]
  edge [
    source 4
    target 0
    rtt_ms 130.0
  ]
  edge [
    source 4
    target 1
    rtt_ms 200.0
  ]
  edge [
    source 4
    target 2
    rtt_ms 250.0
  ]
  edge [
    source 4
    target 3
    rtt_ms 234.0
  ]
]
