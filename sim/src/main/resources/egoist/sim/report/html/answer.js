/* The answer to the study's question: for each setting a sentence, and a table that is also a bar chart. */
/* global below, byId, data, echarts, linesOption, make, paperListeners, reach, tableElement, tradeOffOption */
/* exported showAnswer */

const typeset = words => words.replace(/\+- ?/, '±\u00a0').replace(/(\d) (%|ms\b)/g, '$1\u00a0$2');

function barCell({ zero, bar, half }) {
  const span = (name, from, to) => make('span', { class: name, style: `left: ${from}%; width: ${to - from}%` });
  return make('td', { class: 'bars' }, make('div', {}, span('bar', Math.min(zero, bar ?? zero), Math.max(zero, bar ?? zero)),
    ...(half ? [span('interval', Math.max(0, bar - half), Math.min(100, bar + half))] : [])));
}

function answerRow(row) {
  const [name, ...cells] = row.cells;
  const style = data.answer.ofPolicies && '--bar: ' + data.answer.styles[row.name].color;
  return make('tr', { class: row.style, style }, make('th', { scope: 'row' }, name), barCell(row), ...cells.map(cell => make('td', {}, typeset(cell))));
}

/** Returns the elements of a chart, if the setting has it. It is drawn whenever its width or the theme changes. */
function answerChart(chart, option) {
  if (!chart.title) return [];
  const plot = make('div', { class: 'plot', role: 'img', 'aria-label': chart.title + '. The main numbers are in the table above.' });
  const draw = () => {
    if (!plot.clientWidth) return;
    plot.style.setProperty('--more', below((chart.points || chart.series).map(each => each.name), plot.clientWidth) - 34 + 'px');
    const drawn = echarts.getInstanceByDom(plot) || echarts.init(plot, null, { renderer: 'svg' });
    drawn.resize();
    drawn.setOption(option(chart, plot.clientWidth, plot.clientHeight), true);
    drawn.getZr().flush();
  };
  // Drawing changes the height of the plot, so the heading is observed instead.
  const heading = make('h3', {}, chart.title);
  new ResizeObserver(draw).observe(heading);
  paperListeners.push(draw);
  return [heading, make('p', { class: 'quiet' }, chart.caption), plot];
}

function answerFigure(setting, notes) {
  const heads = data.answer.headings.map((name, i) => make('th', { scope: 'col', colspan: i === 1 ? 2 : false }, name));
  return make('figure', {},
    make('figcaption', {}, ...(setting.label ? [make('b', {}, setting.label + ': ')] : []), typeset(setting.sentence)),
    make('div', { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': data.answer.heading + ' ' + setting.label },
      make('table', {}, make('thead', {}, make('tr', {}, ...heads)), make('tbody', {}, ...setting.rows.map(answerRow)))),
    ...notes, ...answerChart(setting.reach, linesOption), ...answerChart(setting.chart, tradeOffOption));
}

/** Returns the table of a sweep over one axis, with a column for each setting. */
function gridFigure({ cells, legend }, notes) {
  return make('figure', {},
    make('div', { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': data.answer.heading }, tableElement(cells.map(row => row.map(typeset)))),
    make('p', { class: 'quiet' }, typeset(legend)), ...notes);
}

/** Returns what the timed faults did. A long list is folded. */
function faultList(lines) {
  const items = lines.map(line => make('p', { class: 'quiet' }, typeset(line)));
  return lines.length > 3 ? [make('details', {}, make('summary', {}, `${lines[0]}, and ${lines.length - 1} more`), ...items.slice(1))] : items;
}

/** Returns the verdict on a real overlay, if the study has one. */
function verdict() {
  if (!data.verdict) return [];
  const { summary, command, notes } = data.verdict;
  return [make('div', { id: 'verdict' }, make('h2', {}, 'Verdict'), ...summary.map(line => make('p', { class: 'lead' }, typeset(line))),
    ...(command ? [make('pre', {}, command)] : []), ...notes.map(note => make('p', { class: 'note' }, make('b', {}, 'Note: '), typeset(note))))];
}

function showAnswer() {
  if (!data.answer) return;
  const { heading, caption, faults, overview, grid, settings, legend } = data.answer;
  const open = settings.slice(0, grid.cells ? 0 : overview ? 1 : settings.length), rest = settings.slice(open.length);
  // The notes apply to all settings. Above the first table, they would push it off the screen of a phone.
  const notes = data.notes.open.map(note => make('p', { class: 'note' }, make('b', {}, 'Note: '), typeset(note)));
  const more = make('details', {}, make('summary', {}, (open.length ? 'Further settings: ' : 'Each setting with its tests: ') + rest.length));
  more.addEventListener('toggle', () => { more.append(...rest.map(setting => answerFigure(setting, []))); reach(); }, { once: true });
  byId('answer').append(...verdict(), make('h2', { id: 'answer-title' }, typeset(heading)),
    ...(overview ? [make('p', { class: 'lead' }, typeset(overview))] : []), make('p', { class: 'quiet' }, caption), ...faultList(faults),
    ...(grid.cells ? [gridFigure(grid, notes)] : []), ...open.map((setting, i) => answerFigure(setting, i ? [] : notes)), ...(rest.length ? [more] : []));
  (open.length ? byId('answer') : more).append(make('ul', { class: 'quiet' }, ...legend.map(line => make('li', {}, typeset(line)))));
  byId('answer').hidden = false;
  // The charts of a single setting add little to its table, unless one shows the course of a fault.
  if (settings.length === 1 && !data.figures.some(figure => figure.id === 'outage-time')) document.querySelector('main').prepend(byId('topology'));
  // A long description would push the answer off the first screen of a phone.
  byId('answer').append(byId('description'));
}
