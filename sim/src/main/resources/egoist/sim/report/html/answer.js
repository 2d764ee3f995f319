/* The answer to the study's question: for each setting a sentence, and a table that is also a bar chart. */
/* global below, byId, data, echarts, linesOption, make, paperListeners, reach, tradeOffOption */
/* exported showAnswer */

/** The number of settings that are shown without a click. */
const OPEN_SETTINGS = 6;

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

function answerFigure(setting) {
  const heads = data.answer.headings.map((name, i) => make('th', { scope: 'col', colspan: i === 1 ? 2 : false }, name));
  return make('figure', {},
    make('figcaption', {}, ...(setting.label ? [make('b', {}, setting.label + ': ')] : []), typeset(setting.sentence)),
    make('div', { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': data.answer.heading + ' ' + setting.label },
      make('table', {}, make('thead', {}, make('tr', {}, ...heads)), make('tbody', {}, ...setting.rows.map(answerRow)))),
    ...answerChart(setting.reach, linesOption), ...answerChart(setting.chart, tradeOffOption),
    // The notes apply to all settings. Above the first one, they would push it off the screen of a phone.
    ...(setting === data.answer.settings[0] ? data.notes.open : []).map(note => make('p', { class: 'note' }, make('b', {}, 'Note: '), typeset(note))));
}

function showAnswer() {
  if (!data.answer) return;
  const { heading, caption, winners, settings, legend } = data.answer, rest = settings.slice(OPEN_SETTINGS);
  const more = make('details', {}, make('summary', {}, 'Further settings: ' + rest.length));
  more.addEventListener('toggle', () => { more.append(...rest.map(answerFigure)); reach(); }, { once: true });
  byId('answer').append(make('h2', { id: 'answer-title' }, typeset(heading)),
    ...(winners ? [make('p', { class: 'lead' }, typeset(winners))] : []), make('p', { class: 'quiet' }, caption),
    ...settings.slice(0, OPEN_SETTINGS).map(answerFigure), ...(rest.length ? [more] : []),
    make('ul', { class: 'quiet' }, ...legend.map(line => make('li', {}, typeset(line)))));
  byId('answer').hidden = false;
  byId('short').textContent = 'Cost';
  document.querySelector('main').prepend(byId('topology'));
  // A long description would push the answer off the first screen of a phone.
  byId('answer').append(byId('description'));
}
