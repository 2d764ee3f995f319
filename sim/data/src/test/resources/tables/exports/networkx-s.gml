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
    delay_s 0.04
  ]
  edge [
    source 0
    target 2
    delay_s 0.07
  ]
  edge [
    source 0
    target 3
    delay_s 0.06
  ]
  edge [
    source 0
    target 4
    delay_s 0.05
  ]
  edge [
    source 1
    target 0
    delay_s 0.055
  ]
  edge [
    source 1
    target 2
    delay_s 0.105
  ]
  edge [
    source 1
    target 3
    delay_s 0.023
  ]
  edge [
    source 1
    target 4
    delay_s 0.085
  ]
  edge [
    source 2
    target 0
    delay_s 0.085
  ]
  edge [
    source 2
    target 1
    delay_s 0.12
  ]
  edge [
    source 2
    target 3
    delay_s 0.12
  ]
  edge [
    source 2
    target 4
    delay_s 0.11
  ]
  edge [
    source 3
    target 0
    delay_s 0.075
  ]
  edge [
    source 3
    target 1
    delay_s 0.038
  ]
  edge [
    source 3
    target 2
    delay_s 0.135
  ]
  edge [
    source 3
    target 4
    delay_s 0.102
  ]
  edge [
    source 4
    target 0
    delay_s 0.065
  ]
  edge [
    source 4
    target 1
    delay_s 0.1
  ]
  edge [
    source 4
    target 2
    delay_s 0.125
  ]
  edge [
    source 4
    target 3
    delay_s 0.117
  ]
]
