# A node of an overlay. Every key has a default; 'egoist node config keys' lists all of them, 'egoist node config check -c FILE'
# checks this file. Flags override environment variables, which override this file.
name: n1
listen: 0.0.0.0:61223
# A node detects by itself whether it is behind a NAT or firewall. 'hidden: true' or 'hidden: false' overrides the detection.
overlay:
  name: egoist
  bootstrap: 192.0.2.10:61223, 192.0.2.11:61223
# The defaults of these two follow the metric and the view.
# k: 6
# policy: balanced-best-response
metric: delay
protocol:
  epoch: 60s
  repair: immediate
# Nodes that it never links to or routes over, and biases on the costs of links. SIGHUP reloads them, like 'log', 'expose' and 'forward'.
# links:
#   exclude: n7, 2778a83c
#   bias: n3=+20ms, n5=x1.5
# Streams of applications. 'egoist node config check' prints who may reach what.
# expose:                                 # services of this machine, and the members that may use them
#   - 5432 to n2 n3
#   - 80=8080 proxy-protocol to all       # the service learns the member from a PROXY v2 header
#   - 6000-6010 to n2                     # a range of ports
#   - 81=/run/app/http.sock to n2         # a Unix socket
#   - 53/udp to all                       # UDP has its own port numbers
# forward:                                # ports of this machine that lead to members' services
#   - 8081 -> n2:80
#   - 2222 -> n3:22 direct                # never over a relay
#   - 5433 -> n2:5432 or n3:5432          # n3 is the fallback
#   - 5353/udp -> n2:53
#   - /run/egoist/db.sock mode=660 -> n2:5432
# relay: all                              # for whom this node relays: all, no, or names
# Topics that programs on this machine may subscribe to, and the members whose messages they get. Publishing needs no setting.
# topics:
#   - news from n2 n3
#   - metrics from all
# A loopback port for MQTT clients. Their password is in mqtt.token in the data directory.
# mqtt:
#   listen: 1883
log:
  level: info
  access: true # one line for each stream to a service of this node
# How members prove their membership: one secret that all share, made on one machine and copied to the others. The user 'egoist' must be able to
# read it: chgrp egoist /etc/egoist/overlay.key; chmod 640 /etc/egoist/overlay.key
security:
  overlay-key-file: overlay.key
# Or a certificate for each node, by 'egoist node ca create' and 'egoist node ca issue':
# security:
#   keystore: n1.p12
#   password-file: n1.password
#   truststore: ca.crt
