peers: 20
k: 3
policies: ["\e[31mred\e[0m"]
"\e[2Jkey": 1
