/* The page: choices, notes, the summary table, and all figures of what was chosen. */

const distinct = key => [...new Set(data.summary.map(row => row[key]))];
const choices = { point: distinct('point'), metric: distinct('metric'), n: distinct('n').sort((a, b) => a - b), k: distinct('k').sort((a, b) => a - b) };
const chosen = { point: choices.point[0], metric: choices.metric[0], n: choices.n[0], k: choices.k.includes(3) ? 3 : choices.k[Math.floor((choices.k.length - 1) / 2)] };
const slots = [...new Set(data.figures.map(figure => figure.id))].map(id => new Slot(id));
const sweepMap = new SweepMap();
const isFirst = slot => data.first.includes(slot.id);
const plots = [...slots.filter(isFirst), ...(sweepMap.usable ? [sweepMap.slot] : []), ...slots.filter(slot => !isFirst(slot))];
/** The number of figures that precede the tables. */
const FIRST_PLOTS = 2;
// The course of a fault stands beside the first figure.
const outage = plots.findIndex(slot => slot.id === 'outage-time');
if (outage > 1) plots.splice(1, 0, ...plots.splice(outage, 1));
const topology = new Topology();
let order = { key: null, down: false };

function rowsOf(setting) {
  return data.summary.filter(row => Object.entries(setting).every(([key, value]) => row[key] === value));
}

/** The rows of a setting, starting with the answer's leader. */
function ranked(setting) {
  return rowsOf(setting).sort((a, b) => b.leads - a.leads);
}

/** Takes the number of peers or links that there is at the chosen point: data files have as many nodes as they have. */
function settle() {
  for (const key of ['metric', 'n', 'k']) {
    const there = rowsOf({ point: chosen.point, ...(key === 'metric' ? {} : { metric: chosen.metric }), ...(key === 'k' ? { n: chosen.n } : {}) });
    if (there.length && !there.some(row => row[key] === chosen[key])) chosen[key] = there[0][key];
  }
}

/** Whether a figure is of the chosen metric, n, k and place on the axes, as far as these are not on its own. */
function isChosen(figure) {
  const at = (data.summary.find(row => row.point === chosen.point) || { at: {} }).at;
  return figure.metric === chosen.metric && (!figure.n || figure.n === chosen.n) && (!figure.k || figure.k === chosen.k)
    && Object.entries(figure.at).every(([name, value]) => at[name] === value);
}

function showNotes() {
  const notes = (data.answer ? [] : data.notes.open).map(note => make('p', { class: 'quiet' }, 'Note: ' + note));
  const folded = data.notes.folded.map(note => make('li', {}, note));
  if (folded.length) notes.push(make('details', {}, make('summary', {}, 'Further notes: ' + folded.length), make('ul', { class: 'quiet' }, ...folded)));
  byId('notes').replaceChildren(...notes);
}

const isPart = column => ['path-cost', 'unreachable-share'].includes(column.name);
const partsFirst = [...data.columns.filter(isPart), ...data.columns.filter(column => !isPart(column))];
const shownRows = () => rowsOf({ point: chosen.point, metric: chosen.metric, n: chosen.n, k: chosen.k });
const columns = [
  ['policy', () => 'policy'], ['k', () => 'k'],
  ['cost', metric => 'mean ' + (wider(metric) ? 'bandwidth' : 'cost') + (shownRows().some(row => row.penalized) ? ' including penalty' : '')
    + (unitOf(metric) ? ' (' + unitOf(metric) + ')' : '')],
  ['ratio', () => 'ratio to best response'],
  ...partsFirst.map(({ name, title }) => [name, metric => name === 'path-cost' && unitOf(metric) ? title + ' (' + unitOf(metric) + ')'
    : metric === 'delay' ? title : title.replace(' (1/ms)', '')]),
  ['seeds', () => 'seeds']
];
const halfOf = (row, key) => key === 'cost' ? row.half : row[key + 'Half'];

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
  const decimals = data.decimals[chosen.metric][key], half = halfOf(row, key);
  return [make('td', {}, even(row[key], decimals)),
    ...(withInterval ? [make('td', { class: 'half' }, half === null || half === undefined ? '' : '± ' + even(half, decimals, row[key]))] : [])];
}

function showSummary() {
  const rows = shownRows();
  const used = columns.filter(([key]) => rows.some(row => row[key] !== null && !(['unreachable', 'unreachable-share', 'bits'].includes(key) && row[key] === 0)
    && !(key === 'ratio' && row.ratio === 1) && (key !== 'path-cost' || row['unreachable-share'] > 0) && !(key === 'unreachable' && row['unreachable-share'] > 0)));
  const spread = new Set(used.map(([key]) => key).filter(key => rows.some(row => halfOf(row, key) !== null && halfOf(row, key) !== undefined)));
  if (order.key) {
    rows.sort((a, b) => (order.down ? -1 : 1) * (typeof a[order.key] === 'string' ? a[order.key].localeCompare(b[order.key])
      : (a[order.key] === null) - (b[order.key] === null) || a[order.key] - b[order.key]));
  }
  const heads = used.map(([key, name]) => make('th', { scope: 'col', colspan: spread.has(key) ? 2 : false,
    'aria-sort': order.key === key ? (order.down ? 'descending' : 'ascending') : false },
    make('button', { type: 'button', 'data-sort': key, onclick: () => sortBy(key) }, name(chosen.metric) + (order.key === key ? (order.down ? ' ▾' : ' ▴') : ''))));
  const body = rows.map(row => make('tr', { class: row.verdict === 'best' && 'best' },
    ...used.flatMap(([key]) => cellsOf(row, key, spread.has(key)))));
  const mode = data.modes.names.length > 1 && rows.length ? ' of mode ' + rows[0].at.mode : '';
  byId('summary-title').textContent = 'Summary' + mode;
  byId('summary').replaceChildren(make('table', {}, make('thead', {}, make('tr', {}, ...heads)), make('tbody', {}, ...body)));
  byId('summary-note').textContent = (rows.some(row => row.unconverged) ? '↻ counts the simulations that were still rewiring at the end. ' : '')
    + 'Means over the seeds ± half the 95 % confidence interval' + (used.some(([key]) => key === 'ratio') ? '; ratios are paired, seed by seed, in the same network.' : '.')
    + (wider(chosen.metric) ? ' For bandwidth, more is better.' : '');
  reach();
}

/** The table of the groups in the chosen setting. */
function showGroups() {
  const rows = data.groups.filter(row => Object.keys(chosen).every(key => row[key] === chosen[key]));
  const unit = unitOf(chosen.metric) ? ' (' + unitOf(chosen.metric) + ')' : '';
  const shown = [['peers', 'peers'], ['path-cost', 'paths from' + unit], ['path-cost-to', 'paths to' + unit],
    ...(rows.some(row => row['unreachable-share'][0] > 0) ? [['unreachable-share', 'share without a path']] : []),
    ['links-out', 'links opened'], ['links-in', 'links accepted'], ['propagation-p90-ms', 'sent (ms)'], ['reception-p90-ms', 'received (ms)']];
  const cell = ([mean, half, count], seeds) => withHalf(mean, half) + (count > 0 && count < seeds ? ' (' + count + ' of ' + seeds + ' seeds)' : '');
  byId('groups').hidden = !rows.length;
  byId('group-table').replaceChildren(tableElement([['policy', 'group', ...shown.map(([, title]) => title)],
    ...rows.map(row => [row.policy, row.group, ...shown.map(([key]) => cell(row[key], row.seeds))])]));
}

/** Marks the tables that are wider than the screen, and gives them a height at which their scroll bar is in sight. */
function reach() {
  document.querySelectorAll('.scroll').forEach(box => box.classList.toggle('far', box.scrollWidth > box.clientWidth + 1));
}

function sortBy(key) {
  order = { key, down: order.key === key && !order.down };
  showSummary();
  byId('summary').querySelector('[data-sort="' + key + '"]').focus();
}

function showAll() {
  settle();
  showModes(chosen);
  showGroups();
  showSummary();
  for (const slot of slots) {
    slot.show(data.figures.find(figure => figure.id === slot.id && isChosen(figure)));
  }
  sweepMap.show(chosen);
  byId('figures').hidden = !plots.slice(FIRST_PLOTS).some(slot => slot.figure);
  topology.show(chosen.metric, chosen.n, chosen.k, chosen.point);
}

function showChoices() {
  const swept = axes.filter(name => valuesOf(name).length > 1);
  const now = (data.summary.find(row => row.point === chosen.point) || { at: {} }).at;
  const names = { metric: 'Metric ', n: 'Peers n ', k: 'Links k ' };
  const varied = Object.keys(names).filter(key => choices[key].length > 1 && (key === 'metric' || data.dimensions.includes(key)));
  byId('choices').replaceChildren(
    ...swept.map(name => select(name + ' ', valuesOf(name).map(value => ({ value, text: shortly(name, value) })), now[name], value => {
      chosen.point = pointWith(chosen.point, name, value);
      showChoices();
      showAll();
      [...byId('choices').querySelectorAll('select')][swept.indexOf(name)].focus();
    })),
    ...varied.map(key => select(names[key],
      choices[key].map(value => ({ value, text: String(value) })), chosen[key], value => { chosen[key] = value; showAll(); })));
  document.querySelector('.choices').hidden = !(swept.length || varied.length);
}

function showFrame() {
  const meta = data.meta;
  byId('name').textContent = meta.name;
  byId('mode').textContent = meta.mode;
  byId('description').textContent = meta.description;
  byId('provenance').textContent = ['Egoist ' + meta.version, meta.commit && 'commit ' + meta.commit, meta.seed && 'seed ' + meta.seed, meta.churn,
    data.runs + (data.runs === 1 ? ' simulation' : ' simulations')].filter(Boolean).join(' · ');
  byId('command').textContent = meta.command;
  byId('command').parentElement.hidden = !meta.command;
  const entries = [['Scenario hash', meta.hash], ['Status', meta.status]];
  byId('manifest').replaceChildren(...entries.filter(([, value]) => value)
    .flatMap(([name, value]) => [make('dt', {}, name), make('dd', {}, value)]));
}

/** What the run was played on. */
function showOrigins() {
  const number = (row, key) => row[key] === null || row[key] === undefined ? '' : text(row[key]) + (row.unit ? ' ' + row.unit : '');
  const share = row => row.not_measured === null || row.not_measured === undefined ? '' : row.not_measured === 0 ? 'nothing' : text(100 * row.not_measured, 2) + ' %';
  const rows = data.origins.map(row => [row.name, String(row.nodes || ''), row.form, number(row, 'minimum'), number(row, 'median'), number(row, 'maximum'),
    share(row), row.notes.join('; ')]);
  const cells = [['data', 'nodes', 'read as', 'minimum', 'median', 'maximum', 'not measured', 'notes'], ...rows];
  const used = cells[0].map((head, i) => rows.some(row => row[i]));
  byId('origins').replaceChildren(tableElement(cells.map(row => row.filter((cell, i) => used[i]))));
}

/** Draws everything to the room it has. */
function fit() {
  reach();
  slots.concat(sweepMap.slot, topology.degrees).forEach(slot => slot.resize());
  if (topology.run) {
    topology.size();
    topology.draw();
  }
}

let resizing = 0;
addEventListener('resize', () => {
  cancelAnimationFrame(resizing);
  resizing = requestAnimationFrame(() => {
    if (!root.dataset.printing) fit();
  });
});
printListeners.push(fit);

byId('first-plots').append(...plots.slice(0, FIRST_PLOTS).map(slot => slot.element));
byId('plots').append(...plots.slice(FIRST_PLOTS).map(slot => slot.element));
showFrame();
showAnswer();
showNotes();
showOrigins();
showChoices();
setPaper();
showAll();
paperListeners.push(() => {
  slots.concat(sweepMap.slot, topology.degrees).forEach(slot => slot.draw());
  topology.draw();
});
requestAnimationFrame(() => requestAnimationFrame(() => { root.dataset.ready = String(Math.round(performance.now())); }));
