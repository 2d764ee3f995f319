/* The modes side by side, for the chosen setting. */
/* global byId, data, even, make, offerNumbers, policyOf, swatch, withIntervalHeading */
/* exported showModes */

/** Returns the cells of a mean and its interval. */
function intervalCells([mean, half], decimals) {
  return [make('td', {}, even(mean, decimals)), make('td', { class: 'half' }, half === null ? '' : '± ' + even(half, decimals, mean))];
}

function showModes(chosen) {
  const { names } = data.modes;
  const at = (data.summary.find(row => row.point === chosen.point) || { at: {} }).at;
  const rows = data.modes.rows.filter(row => ['metric', 'n', 'k'].every(key => row[key] === chosen[key])
    && Object.entries(row.at).every(([name, value]) => at[name] === value));
  byId('modes').hidden = !rows.length;
  if (!rows.length) return;
  const ratio = names.at(-1) + ' / ' + names.at(-2);
  const heads = [make('th', { scope: 'col' }, 'policy'), ...[...names, ratio].map(name => make('th', { scope: 'col', colspan: 2 }, name))];
  const bodies = [...new Set(rows.map(row => row.title))].map(title => make('tbody', {},
    make('tr', { class: 'heading' }, make('th', { scope: 'rowgroup' }, title), make('td', { colspan: 2 * names.length + 2 })),
    ...rows.filter(row => row.title === title).map(row => make('tr', {},
      make('th', { scope: 'row' }, swatch(policyOf(row.policy)), row.policy),
      ...row.values.flatMap(value => intervalCells(value, row.decimals)), ...intervalCells(row.ratio, 3)))));
  byId('mode-table').replaceChildren(make('table', {}, make('thead', {}, make('tr', {}, ...heads)), ...bodies));
  byId('mode-note').textContent = 'With ' + chosen.n + ' peers and k = ' + chosen.k + '. Means over the seeds ± half the 95 % confidence interval. '
    + ratio + ' is paired, seed by seed, in the same network; 1 means that the two agree. modes.csv has every result and measure.'
    + (rows.some(row => row.figure === 'path-cost') ? ' The cost includes a penalty for each pair without a path.' : '')
    + data.notes.live.map(note => ` Warning: ${note}.`).join('');
  offerNumbers('modes', { ...chosen, at: rows[0].at }, [['result', 'policy', ...[...names, ratio].flatMap(withIntervalHeading)],
    ...rows.map(row => [row.title, row.policy, ...row.values.flat(), ...row.ratio])]);
}
