/* The tables of the chosen setting: the summary of each policy, and the results of each group. */
/* global address, byId, data, even, inBrackets, isIn, make, offerNumbers, policyOf, rowsOf, swatch, tableElement, unitOf, wider, withHalf,
   withIntervalHeading */
/* exported showGroups, showSummary */

const isShare = column => column.name === 'unreachable-share';
/** The share of missing paths stands beside the cost. */
const [shares, otherColumns] = [data.columns.filter(isShare), data.columns.filter(column => !isShare(column))];
const halfOf = (row, key) => (key === 'cost' ? row.half : row[key + 'Half']) ?? null;

/** Returns the key and the heading of each column that says something about these rows. */
function summaryColumns(rows, metric) {
  const column = ({ name, title }) => [name, metric === 'delay' ? title : title.replace(' (1/ms)', '')];
  const all = [
    ['policy', 'policy'], ['k', 'k'], ['cost', data.costHeadings[metric]], ...shares.map(column),
    ['ratio', 'ratio to best response'], ...otherColumns.map(column),
    ['seeds', 'seeds']
  ];
  return all.filter(([key]) => rows.some(row => row[key] !== null && !(['unreachable', 'unreachable-share', 'bits'].includes(key) && row[key] === 0)
    && !(key === 'ratio' && row.ratio === 1) && !(key === 'unreachable' && row['unreachable-share'] > 0)));
}

/** What there is to say of a row, beside its policy. */
function marksOf(row) {
  return [row.verdict && [row.verdict, 'verdict in the ranking: ' + row.verdict],
    row.unconverged && ['↻' + row.unconverged, row.unconverged + ' of ' + row.seeds + ' simulations were still rewiring at the end']]
    .filter(Boolean).map(([sign, title]) => make('span', { class: 'mark', title, 'aria-label': title }, sign));
}

/** The cells of a figure: its mean, and its interval in a column of its own. */
function cellsOf(row, key, withInterval) {
  if (key === 'policy') return [make('th', { scope: 'row' }, swatch(policyOf(row.policy)), row.policy, ...marksOf(row))];
  if (key === 'k' || key === 'seeds') return [make('td', {}, String(row[key]))];
  const decimals = data.decimals[row.metric][key], half = halfOf(row, key);
  return [make('td', {}, even(row[key], decimals)),
    ...(withInterval ? [make('td', { class: 'half' }, half === null ? '' : '± ' + even(half, decimals, row[key]))] : [])];
}

function sortHeading(setting, key, heading, colspan) {
  const direction = address.get('sort') === key && address.pick('order', ['descending'], 'ascending');
  const sort = () => {
    address.set('sort', key);
    address.set('order', direction === 'ascending' ? 'descending' : null);
    const { scrollLeft } = byId('summary');
    showSummary(setting);
    byId('summary').scrollLeft = scrollLeft;
    byId('summary').querySelector('[aria-sort] button').focus({ preventScroll: true });
  };
  return make('th', { scope: 'col', colspan, 'aria-sort': direction },
    make('button', { type: 'button', 'data-sort': key, onclick: sort }, heading + ({ ascending: ' ▴', descending: ' ▾' }[direction] ?? '')));
}

function showSummary(setting) {
  const rows = rowsOf(setting), columns = summaryColumns(rows, setting.metric), headings = new Map(columns);
  const hasInterval = key => rows.some(row => halfOf(row, key) !== null);
  const by = address.pick('sort', [...headings.keys()], null), sign = address.get('order') === 'descending' ? -1 : 1;
  if (by) rows.sort((a, b) => sign * (by === 'policy' ? a.policy.localeCompare(b.policy) : (a[by] === null) - (b[by] === null) || a[by] - b[by]));
  const judged = rows.some(row => row.verdict) && 'cost';
  const heads = columns.map(([key, heading]) => sortHeading(setting, key, heading + (key === judged ? ' ★' : ''), hasInterval(key) && 2));
  const body = rows.map(row => make('tr', { class: row.verdict === 'best' && 'best' }, ...columns.flatMap(([key]) => cellsOf(row, key, hasInterval(key)))));
  byId('summary-title').textContent = 'Summary' + (data.modes.names.length > 1 && rows.length ? ' of mode ' + rows[0].at.mode : '');
  byId('summary').replaceChildren(make('table', {}, make('thead', {}, make('tr', {}, ...heads)), make('tbody', {}, ...body)));
  byId('summary-note').textContent = (judged ? `★ The verdicts judge the column “${headings.get(judged)}”. ` : '')
    + (rows.some(row => row.unconverged) ? '↻ counts the simulations that were still rewiring at the end. ' : '')
    + 'Means over the seeds ± half the 95 % confidence interval' + (headings.has('ratio') ? '; ratios are paired, seed by seed, in the same network.' : '.')
    + (wider(setting.metric) ? ' For bandwidth, more is better.' : '');
  offerNumbers('summary', setting, [
    [...columns.flatMap(([key, heading]) => hasInterval(key) ? withIntervalHeading(heading) : [heading]), 'verdict'],
    ...rows.map(row => [...columns.flatMap(([key]) => hasInterval(key) ? [row[key], halfOf(row, key)] : [row[key]]), row.verdict])]);
}

function showGroups(setting) {
  const rows = data.groups.filter(row => isIn(setting, row)), unit = inBrackets(unitOf(setting.metric));
  const shown = [['peers', 'peers'], ['path-cost', 'paths from' + unit], ['path-cost-to', 'paths to' + unit],
    ...(rows.some(row => row['unreachable-share'][0] > 0) ? [['unreachable-share', 'share without a path']] : []),
    ['links-out', 'links opened'], ['links-in', 'links accepted'], ['propagation-p90-ms', 'sent (ms)'], ['reception-p90-ms', 'received (ms)']];
  const cell = ([mean, half, count], seeds) => withHalf(mean, half) + (count > 0 && count < seeds ? ' (' + count + ' of ' + seeds + ' seeds)' : '');
  byId('groups').hidden = !rows.length;
  byId('group-table').replaceChildren(tableElement([['policy of the run', 'group', ...shown.map(([, title]) => title)],
    ...rows.map(row => [row.policy, row.group, ...shown.map(([key]) => cell(row[key], row.seeds))])]));
  offerNumbers('groups', setting, [['policy', 'group', ...shown.flatMap(([, title]) => withIntervalHeading(title))],
    ...rows.map(row => [row.policy, row.group, ...shown.flatMap(([key]) => row[key].slice(0, 2))])]);
}
