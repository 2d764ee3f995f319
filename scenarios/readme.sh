#!/bin/sh
# Runs the commands that the manual shows and puts what they print, and the figures they draw, back into it:  scenarios/readme.sh [PAGE...]
# A block begins with a line <!-- $ COMMAND --> and ends with <!-- end of output -->.
# If it begins with <!-- output of COMMAND --> instead, it does not show the command.
# Each page runs in an empty folder, where a line <!-- file: NAME --> saves the code block that follows it.
# Commands run in a terminal of 80 columns, as they do for a reader. That needs Python 3.10 or newer. The README's map needs Chromium.
set -eu
cd "$(dirname "$0")/.."
./egoist sim --version >/dev/null # builds first, so that no block shows it
PATH=$PWD:$PATH
scratch=$(cd "$(mktemp -d)" && pwd -P)
new=$scratch/page
trap 'rm -rf "$scratch"' EXIT
export XDG_CONFIG_HOME="$scratch/config" # so that a guide does not change the user's allowed folders

# A new terminal has no size, so the launcher assumes 80 columns.
in_terminal() {
  python3 -c 'import pty, sys; pty.spawn(["sh", "-c", sys.argv[1]])' "$1" </dev/null | tr -d '\r'
}

# figure RESULTS PLOT NAME
figure() {
  ./egoist sim plot "$1" --format png --out "$scratch/figures" >/dev/null
  cp "$scratch/figures/$2.png" "scenarios/figures/$3.png"
}

# map RESULTS: photographs the map of a report, after a style has made it fill the window.
map() {
  style='#map { position: fixed !important; inset: 0; z-index: 99; margin: 0; border: 0; border-radius: 0 }'
  sed "s|^</head>|<style>$style</style>&|" "$1/report.html" >"$scratch/map.html"
  chromium --headless --no-sandbox --disable-gpu --hide-scrollbars --user-data-dir="$scratch/chromium" --window-size=1000,500 \
    --virtual-time-budget=15000 --screenshot=scenarios/figures/map.jpeg "file://$scratch/map.html" 2>/dev/null
}

[ $# -gt 0 ] || set -- README.md sim/docs/*.md
for page in "$@"; do
  folder=$(mktemp -d "$scratch/guide.XXXXXX")
  # That guide shows the command without its output.
  [ "$page" != sim/docs/write-a-measure.md ] || egoist sim allow "$folder" >/dev/null
  # shellcheck disable=SC2094 # the loop only reads the page
  while IFS= read -r line; do
    case $line in
      '<!-- $ '*' -->')
        command=${line#<!-- \$ }
        command=${command% -->}
        printf '%s\n```\n$ %s\n' "$line" "$command"
        (cd "$folder" && in_terminal "$command") | sed "s|$scratch/guide\.[A-Za-z0-9]*|/home/you/my-study|g"
        printf '```\n'
        shown=yes
        ;;
      '<!-- output of '*' -->')
        command=${line#<!-- output of }
        printf '%s\n```\n' "$line"
        (cd "$folder" && in_terminal "${command% -->}")
        printf '```\n'
        shown=yes
        ;;
      '<!-- file: '*' -->')
        file=${line#<!-- file: }
        awk -v mark="$line" '$0 == mark { on = 1; getline; next } /^```/ { on = 0 } on' "$page" >"$folder/${file% -->}"
        printf '%s\n' "$line"
        ;;
      '<!-- end of output -->') shown=; printf '%s\n' "$line" ;;
      *) [ -n "${shown:-}" ] || printf '%s\n' "$line" ;;
    esac
  done <"$page" >"$new"
  cp "$new" "$page"
  case $page in
    README.md) map "$folder/results/two-thousand" ;;
    */first-study.md) figure "$folder/results/study" cost-k.delay.n30 first-study-cost-k ;;
    */churn.md) figure "$folder/results/crash" outage-time.delay.n30.k4 crash-outage ;;
  esac
done
