/* The tables of a ranking: that of one setting, which is also a bar chart, and that of each setting's leader. */
/* global clamp, data, make, policyOf, scrollBox, text */
/* exported fitRankings, hasRivals, leadersTable, rankingTable, typeset */

const MIN_BAR_PIXELS = 80, MAX_BAR_PIXELS = 400;
/** So many leaders are shown at first. On a phone, the chart stands below them. */
const FIRST_LEADERS = matchMedia('(max-width: 640px)').matches ? 4 : 12;

const typeset = words => words.replace(/\+- ?/, '±\u00a0').replace(/(\d) (%|ms\b)/g, '$1\u00a0$2');

/** Returns the positions of the columns after the name: the mean, the verdict and what must stand beside them, and then the rest. */
function columnOrder() {
  const { headings, essential } = data.answer, all = headings.map((heading, i) => i).slice(1);
  const main = [...all.filter(i => /^(mean|verdict)\b/.test(headings[i])), ...essential.map(heading => headings.indexOf(heading))];
  return { main, rest: all.filter(i => !main.includes(i)) };
}

const hasRivals = () => data.answer.settings.some(setting => setting.rows.length > 1);

const headCell = (heading, colspan = false) => make('th', { scope: 'col', colspan }, heading);

/** The heading is shown inside the cell when the table is too wide for columns. */
const valueCell = (row, i) => make('td', { 'data-heading': data.answer.headings[i] }, typeset(row.cells[i]));

/** Returns where a value lies on the axis of the bars, in per cent. All settings of a metric have the same axis. */
const placeOn = ([from, to], value) => clamp(100 * (value - from) / (to - from), 0, 100);

function barCell({ mean, ci95, cut_off: cutOff }, ruler) {
  const span = (name, ...ends) => {
    const [from, to] = ends.map(end => placeOn(ruler, end)).sort((a, b) => a - b);
    return make('span', { class: name, style: `left: ${from}%; width: ${to - from}%` });
  };
  return make('td', { class: 'bars' }, make('div', {}, span('bar', 0, mean ?? 0), ...(ci95 && !cutOff ? [span('interval', mean - ci95, mean + ci95)] : [])));
}

function axisRow(ruler, columns) {
  const [from, to, step] = ruler, values = Array.from({ length: Math.round((to - from) / step) + 1 }, (tick, i) => (Math.round(from / step) + i) * step);
  const ticks = values.map(value => make('span', { class: 'tick', style: `left: ${placeOn(ruler, value)}%` }, text(value)));
  return make('tr', { 'aria-hidden': 'true' }, make('td', {}), make('td', { class: 'bars' }, make('div', {}, ...ticks)), make('td', { colspan: columns }));
}

function rankingTable({ label, rows, ruler }) {
  const { headings, heading } = data.answer, order = Object.values(columnOrder()).flat();
  const line = row => make('tr', { class: row.style, style: '--bar: ' + policyOf(row.name).color },
    make('th', { scope: 'row' }, row.cells[0]), barCell(row.values, ruler), ...order.map(i => valueCell(row, i)));
  return scrollBox(heading + ' ' + label, make('table', { class: 'ranking' },
    make('thead', {}, make('tr', {}, headCell(headings[0]), ...order.map((i, place) => headCell(headings[i], place === 0 && 2)))),
    make('tbody', {}, ...rows.map(line)), make('tfoot', {}, axisRow(ruler, order.length))));
}

/** Returns the elements of the table of leaders, whose settings call a function when they are clicked. */
function leadersTable(settings, open) {
  const { headings } = data.answer, { main } = columnOrder();
  const lines = (setting, place) => {
    const [leader] = setting.rows, style = [setting.best && 'best', place >= FIRST_LEADERS && 'later'].filter(Boolean).join(' ');
    const name = make('button', { type: 'button', title: 'Show the table of this setting', onclick: () => open(setting) },
      setting.label.replaceAll(' = ', '\u00a0=\u00a0'));
    return make('tbody', { class: style },
      make('tr', {}, make('th', { scope: 'row' }, name), make('td', { class: 'text' }, setting.leaders || 'none'),
        ...main.map(i => setting.leaders ? valueCell(leader, i) : make('td', {}))));
  };
  const heads = [headCell('setting'), make('th', { scope: 'col', class: 'text' }, hasRivals() ? 'leader' : headings[0]), ...main.map(i => headCell(headings[i]))];
  const table = make('table', { class: 'ranking', id: 'leaders' }, make('thead', {}, make('tr', {}, ...heads)), ...settings.map(lines));
  const toggle = event => event.target.setAttribute('aria-expanded', table.classList.toggle('whole'));
  const more = make('button', { type: 'button', 'aria-expanded': 'false', onclick: toggle }, `All ${settings.length} settings`);
  return [scrollBox('The leader of each setting', table), ...(settings.length > FIRST_LEADERS ? [make('div', { class: 'row tools' }, more)] : [])];
}

/**
 * Keeps every column of the rankings in view. The bars get the room that the numbers leave, the same in all tables. If the
 * numbers alone are too wide, the cells of each row wrap.
 */
function fitRankings() {
  const section = document.getElementById('answer');
  section.style.setProperty('--bars', MIN_BAR_PIXELS + 'px');
  for (const selector of ['#leaders', '.ranking:not(#leaders)']) {
    const tables = [...section.querySelectorAll(selector)].filter(table => table.parentElement.clientWidth);
    tables.forEach(table => { table.dataset.layout = 'measured'; });
    const spare = Math.min(...tables.map(table => table.parentElement.clientWidth - table.offsetWidth - 1));
    tables.forEach(table => { table.dataset.layout = spare < 0 ? 'wrapped' : 'columns'; });
    if (selector === '#leaders') continue;
    const bars = clamp(MIN_BAR_PIXELS + spare / 2, MIN_BAR_PIXELS, MAX_BAR_PIXELS);
    section.style.setProperty('--bars', Math.floor(bars) + 'px');
    section.classList.toggle('short-bars', bars < 3 * MIN_BAR_PIXELS);
  }
}
