/* The page: its frame, theme and notes, the choice of a setting, and all figures of that setting. */
/* global address, axes, byId, csvButton, data, folded, make, markWideTables, pointWith, root, rowsOf, select, shortly, showAnswer, showGroups,
   showModes, showSideBySide, showSummary, Slot, SweepMap, tableElement, text, Topology, valuesOf */

const distinct = key => [...new Set(data.summary.map(row => row[key]))];
const choices = { point: distinct('point'), metric: distinct('metric'), n: distinct('n').sort((a, b) => a - b), k: distinct('k').sort((a, b) => a - b) };
/** The page opens where the most groups have peers. */
const groupsAt = point => new Set(data.groups.filter(row => row.point === point).map(row => row.group)).size;
const usual = { point: choices.point.reduce((best, point) => groupsAt(point) > groupsAt(best) ? point : best),
  metric: choices.metric[0], n: choices.n[0], k: choices.k.includes(3) ? 3 : choices.k[Math.floor((choices.k.length - 1) / 2)] };
const chosen = Object.fromEntries(Object.keys(choices).map(key => [key, address.pick(key, choices[key], usual[key])]));
const slots = [...new Set(data.figures.map(figure => figure.id))].map(id => new Slot(id));
const sweepMap = new SweepMap();
const slotsOf = ids => ids.flatMap(id => slots.filter(slot => slot.id === id));
const rankedSlots = slotsOf(data.ranked.charts), maps = sweepMap.usable ? [sweepMap.slot] : [];
/** The picture that stands beside the ranking: that of a sweep, or else the course of a fault. */
const picture = data.maps.some(map => map.value === data.ranked.id) ? sweepMap.slot
  : rankedSlots.find(slot => data.dimensions.some(name => slot.id === data.ranked.id + '-' + name))
    ?? (data.answer?.settings.length === 1 ? slotsOf(['outage-time'])[0] : undefined);
/** The course of a fault and the times to recover stand beside the first chart. */
const faultSlots = [...slotsOf(['outage-time']), ...slots.filter(slot => slot.id.startsWith('recovery-s-')).slice(0, 1)];
const leading = rankedSlots.filter(slot => slot !== picture);
const plots = [...new Set([...leading.slice(0, 1), ...faultSlots, ...leading, ...maps, ...slots])].filter(slot => slot !== picture);
/** The number of figures that precede the tables. They fill rows of two. */
const FIRST_PLOTS = 2 * Math.ceil(Math.max(1, new Set([...leading, ...faultSlots].filter(slot => slot !== picture)).size) / 2);
const topology = new Topology();
const darkScheme = matchMedia('(prefers-color-scheme: dark)');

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
  const further = data.notes.folded.map(note => make('li', {}, note));
  if (further.length) notes.push(folded('notes', 'Further notes: ' + further.length, make('ul', { class: 'quiet' }, ...further)));
  byId('notes').replaceChildren(...notes);
}

function showAll() {
  showModes(chosen);
  showGroups(chosen);
  showSummary(chosen);
  // A chart needs the width of its section, so that is hidden only afterwards.
  byId('figures').hidden = false;
  for (const slot of slots) {
    slot.show(data.figures.find(figure => figure.id === slot.id && isChosen(figure)));
  }
  byId('figures').hidden = !plots.slice(FIRST_PLOTS).some(slot => slot.figure);
  // A chart that was drawn before its neighbour appeared has lost half its width.
  Slot.all.filter(slot => !slot.isStale && slot.chart?.getWidth() !== slot.plot.clientWidth).forEach(slot => slot.draw());
  topology.show(chosen);
  markWideTables();
}

function choose(key, value) {
  const boxes = () => [...byId('choices').querySelectorAll('select')], focused = boxes().indexOf(document.activeElement);
  chosen[key] = value;
  settle();
  Object.keys(chosen).forEach(name => address.set(name, chosen[name] === usual[name] ? null : chosen[name]));
  // One choice can change the others.
  showChoices();
  boxes()[focused]?.focus({ preventScroll: true });
  showAll();
}

function showChoices() {
  const swept = axes.filter(name => valuesOf(name).length > 1);
  const now = (data.summary.find(row => row.point === chosen.point) || { at: {} }).at;
  const names = { metric: 'Metric ', n: 'Peers n ', k: 'Links k ' };
  const varied = Object.keys(names).filter(key => choices[key].length > 1 && (key === 'metric' || data.dimensions.includes(key)));
  byId('choices').replaceChildren(
    ...swept.map(name => select(name + ' ', valuesOf(name).map(value => ({ value, text: shortly(name, value) })), now[name],
      value => choose('point', pointWith(chosen.point, name, value)))),
    ...varied.map(key => select(names[key], choices[key].map(value => ({ value, text: String(value) })), chosen[key], value => choose(key, value))));
  document.querySelector('.choices').hidden = !(swept.length || varied.length);
}

/** A description speaks of the scenario's own settings, so it is folded away if --set has changed them. */
function description({ description: words, changes }) {
  const changed = changes.filter(change => !/^(name|seeds?)=/.test(change));
  if (!words || !changed.length || changed.some(change => change.startsWith('description='))) return [make('p', {}, words)];
  return [make('p', {}, `This run changed its scenario: ${changed.join('; ')}.`), folded('description', 'About the unchanged scenario', make('p', {}, words))];
}

function showFrame() {
  const meta = data.meta;
  byId('name').textContent = meta.name;
  byId('mode').textContent = meta.mode;
  byId('description').append(...description(meta));
  byId('provenance').textContent = ['Egoist ' + meta.version, meta.commit && 'commit ' + meta.commit, meta.churn,
    data.runs + (data.runs === 1 ? ' simulation' : ' simulations')].filter(Boolean).join(' · ');
  byId('command').textContent = meta.command;
  byId('command').parentElement.hidden = !meta.command;
  const entries = [['Scenario hash', meta.hash], ['Seed', meta.seed], ['Status', meta.status]];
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
  const fields = ['name', 'nodes', 'form', 'unit', 'minimum', 'median', 'maximum', 'not_measured'];
  byId('origins-tools').append(csvButton(() => ({ title: 'data' }),
    () => [[...fields, 'notes'], ...data.origins.map(row => [...fields.map(field => row[field]), row.notes.join('; ')])]));
}

/** Draws everything to the room it has, in the colours of the theme. A printed sheet is always light. */
function redraw() {
  const theme = root.dataset.printing ? 'light' : address.pick('theme', ['light', 'dark'], darkScheme.matches ? 'dark' : 'light');
  root.dataset.paper = theme;
  byId('paper').textContent = theme === 'dark' ? 'Light theme' : 'Dark theme';
  root.style.setProperty('--choices', byId('choices').offsetHeight + 'px');
  markWideTables();
  Slot.all.forEach(slot => slot.draw());
  topology.map.draw();
}

let resizing = 0;
addEventListener('resize', () => {
  cancelAnimationFrame(resizing);
  resizing = requestAnimationFrame(() => {
    if (!root.dataset.printing) redraw();
  });
});
// The page takes the width of a sheet before it is printed.
addEventListener('beforeprint', () => {
  root.dataset.printing = 'yes';
  redraw();
});
addEventListener('afterprint', () => {
  delete root.dataset.printing;
  redraw();
});
darkScheme.addEventListener('change', redraw);
byId('paper').addEventListener('click', () => {
  address.set('theme', root.dataset.paper === 'dark' ? 'light' : 'dark');
  redraw();
});
// A link would replace the choices in the address.
byId('skip').addEventListener('click', () => byId('short').focus());

byId('first-plots').append(...plots.slice(0, FIRST_PLOTS).map(slot => slot.element));
byId('plots').append(...plots.slice(FIRST_PLOTS).map(slot => slot.element));
settle();
showChoices();
redraw();
showFrame();
showSideBySide();
showAnswer(picture?.element);
showNotes();
showOrigins();
sweepMap.show();
showAll();
requestAnimationFrame(() => requestAnimationFrame(() => { root.dataset.ready = String(Math.round(performance.now())); }));
