#!/bin/sh
# The part 'guide' of hosts.sh. It runs the commands of the guide to several machines from their text, with a shorter scenario.
# The hosts node1 to node3 each have an sshd and a home folder, and the fourth machine is the user's computer.
# shellcheck disable=SC2154 # hosts.sh and network.sh set the variables

# Prints the block of the guide that contains a text, without its prompts.
guide_block() { # TEXT
  awk -v wanted="$1" '
    /^```/ { if (code && index(text, wanted)) { printf "%s", text; exit } code = !code; text = ""; next }
    { sub(/^each\$ /, ""); text = text $0 "\n" }' "${project}/sim/docs/testbed.md" | grep . || echo false
}

# Runs a command in a machine's home. Each command in a network namespace has its own mounts, so the real files are untouched.
at_home() { # NUMBER COMMAND...
  # shellcheck disable=SC2016 # the inner shell expands them
  on "h$1" sh -ec 'mount --bind names /etc/hosts; mount --bind "accounts$0" /etc/passwd; cd "home$0"; HOME=$PWD exec "$@"' "$@"
}

start_sshds() {
  for key in host user; do ssh-keygen -q -t ed25519 -N '' -f "$key.key" || exit 2; done
  printf '%s\n' "127.0.0.1 localhost $(hostname)" "$net.1 node1" "$net.2 node2" "$net.3 node3" >names
  printf '%s\n' "HostKey $work/host.key" "AuthorizedKeysFile $work/user.key.pub" 'StrictModes no' 'PasswordAuthentication no' \
    'PidFile none' 'Subsystem sftp internal-sftp' "SetEnv EGOIST_DATA_MIRROR=off JAVA_HOME=${JAVA_HOME:-}" >sshd.conf
  for i in 1 2 3 4; do
    mkdir -p "home$i/.local/bin" "home$i/.ssh"
    ln -s "$egoist" "home$i/.local/bin/egoist"
    printf '%s\n' "root:*:0:0::$work/home$i:/bin/sh" 'sshd:*:999:999::/run/sshd:/bin/false' >"accounts$i"
  done
  cp user.key home4/.ssh/id_ed25519
  echo "node? $(cat host.key.pub)" >home4/.ssh/known_hosts
  for i in 1 2 3; do
    at_home "$i" sh -ec "mount -t tmpfs none /run; mkdir /run/sshd; /usr/sbin/sshd -f $work/sshd.conf" 3>&- || exit 2
    await at_home 4 ssh -n "node$i" true
  done
}

write_study() {
  mkdir home4/study
  guide_block 'the first host writes' >home4/study/hosts.txt
  cp "$project/scenarios/examples/talking/averaging.py" home4/study
  cat >home4/study/short.yaml <<'SCENARIO'
name: sockets
mode: [protocol, live]
protocol: {view: partial, epoch: 2s, boot-delay: 1s, shuffle: 1s}
peers: 12
k: 6
policies: averaging.py
seeds: 2
join-over: 1s
warmup: 8s
duration: 14s
sample: 2s
compare: {by: path-cost}
SCENARIO
}

# shellcheck disable=SC2317 # called by await
hosts_have_ended() {
  ! for i in 1 2 3; do ip netns pids "$prefix-h$i"; done | xargs ps -o comm= -p | grep -qE 'java|python'
}

# Runs the commands of its input in a folder of the first host, with the path of a login.
on_first_host() { # FOLDER
  at_home 4 ssh node1 "cd $1 && PATH=\$HOME/.local/bin:\$PATH sh -ex" 2>&1
}

check_guide() {
  start_sshds
  write_study
  guide_block 'scp ' >home4/copy.sh
  guide_block 'ssh ' | sed 's/run sockets/run short.yaml/' >home4/start.sh
  check "the study is copied" at_home 4 sh -e copy.sh
  check "only its owner can read the key" test "$(stat -c %a home3/study/run.key)" = 600
  at_home 4 sh start.sh >refused.log 2>&1
  check "the command fails if the hosts refuse the script" test $? != 0 -a "$(grep -c 'sim allow' refused.log)" -gt 0
  for i in 1 2 3; do check "node$i allows the study" at_home 4 ssh -n "node$i" "$(guide_block 'sim allow')"; done

  # The program 'script' provides a terminal, into which this types Ctrl-C during the second live cell.
  # shellcheck disable=SC2094 # the typist reads what the terminal shows
  { await grep -q 'running .*seed 1' stopped.log && sleep 5 && printf '\003'; } |
    at_home 4 env --default-signal=INT script -qec 'sh start.sh' /dev/null >stopped.log 2>&1
  await hosts_have_ended
  check "Ctrl-C ends all hosts, and keeps the finished cell" test "$(grep -c ',live' home1/study/results/sockets/runs.csv)" = 1

  at_home 4 sh start.sh >resumed.log 2>&1
  check "the same command runs only the missing cell" test $? = 0 -a "$(grep -c 'running .*seed' resumed.log)" = 2
  mv home1/study home1/moved
  check "the results name the hosts" grep -q ',host-delay-error,node3,' home1/moved/results/sockets/measures.csv
  # A busy machine may give a significant difference, whose exit code is 3.
  { echo 'egoist sim allow .' && guide_block 'sim compare'; } | on_first_host moved >compared.log
  check "the moved run's live cells are compared with its simulation" grep -q 'only mode live is compared' compared.log
  guide_block 'sim compare' | sed -n '$s/$/ --measure estimate/p' | on_first_host moved >recorded.log
  check "so is the figure that the policy records" grep -q 'averaging.*[0-9]' recorded.log
  cat compared.log recorded.log
}
