/* The chart of the links per peer, which shows hubs and peers that are left out. */
/* global parseEntry */
/* exported degreeFigure */

/** Returns for each peer the number of peers to or from which it has a link at the end of a run. */
function degreesOf(run) {
  const neighbours = Array.from({ length: run.n }, () => new Set());
  for (const { peer, links } of [...new Map(run.log.map(entry => [entry[1], entry])).values()].map(parseEntry)) {
    for (const { to } of links) {
      neighbours[peer].add(to);
      neighbours[to].add(peer);
    }
  }
  return neighbours.map(others => others.size);
}

function degreeSeries(run) {
  const counts = new Map();
  for (const degree of degreesOf(run)) counts.set(degree, (counts.get(degree) || 0) + 1);
  // The zeros beside each count keep the line from bridging degrees that no peer has.
  const x = [...new Set([...counts.keys()].flatMap(degree => [Math.max(0, degree - 1), degree, degree + 1]))].sort((a, b) => a - b);
  return { name: run.policy, x, y: x.map(degree => counts.get(degree) || 0), half: x.map(() => null) };
}

/** Returns the figure for the runs of one setting, with a curve for each policy. */
function degreeFigure(runs) {
  const series = runs.map(degreeSeries), most = Math.max(...series.flatMap(each => each.y)), { metric, n, k, point } = runs[0];
  const power = 10 ** Math.max(0, Math.floor(Math.log10(most / 5)));
  const step = [1, 2, 5, 10].map(part => part * power).find(each => 5 * each >= most);
  return {
    id: 'links-per-peer', kind: 'lines', title: 'Links per peer', metric, n, k, point, ofFirstSeed: true, series, categories: [], warmup: null,
    caption: 'The final links, whichever end chose them. Two peers that chose each other have one link. Offline peers count too. '
      + 'The ranking’s “max links” differs: it is a mean over all seeds, and counts only the links that lead to a peer.',
    xLabel: 'links of a peer', yLabel: 'peers', ruler: [0, step * Math.ceil(most / step), step]
  };
}
