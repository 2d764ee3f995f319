/* The page's first section, which answers the study: its conclusion, the ranking of each setting, and the leaders of a sweep. */
/* global byId, csvButton, data, describe, folded, hasRivals, leadersTable, make, markWideTables, rankingTable, scrollBox, Slot, tableElement, toolRow, typeset */
/* exported showAnswer */

/** The tables of so many settings are open at first. */
const MAX_OPEN_SETTINGS = 4;
const MAX_HEAD_LETTERS = 300;

/** A description adds the warnings about live simulations itself. */
const rankingNotes = () => data.notes.open.filter(note => !data.notes.live.includes(note));

/** Returns the button that saves some rows of the ranking, with the columns of 'egoist sim compare --format csv'. */
function answerTools(title, setting, rows) {
  const columns = Object.keys(data.answer.settings[0].rows[0].values);
  return toolRow(csvButton(() => describe(`${title} by ${rows[0]?.values.result ?? 'result'}`, setting, { footnotes: rankingNotes() }),
    () => [columns, ...rows.map(row => columns.map(column => row.values[column]))]));
}

/** Returns the row of a setting's leader, and those that are tied with it. */
const leadingRows = ({ leaders, rows }) => rows.filter(row => leaders && row.style !== 'unranked' && row.values.mean === rows[0].values.mean);

/** Appends the sentence, the table and the charts of a setting. */
function appendSetting(parent, setting, notes) {
  const { settings } = data.answer, { label, at, reach, chart, key } = setting;
  const figure = parent.appendChild(make('figure', { id: 'setting-' + settings.indexOf(setting), tabindex: '-1' },
    make('figcaption', {}, ...(label ? [make('b', {}, label + (setting.sentence ? ': ' : ''))] : []), typeset(setting.sentence)),
    ...(setting.isIdle ? [] : [rankingTable(setting), make('p', { class: 'footnote' }, typeset(key)), answerTools('ranking', at, setting.rows)]), ...notes));
  const charts = setting.isIdle ? {} : { reach: { ...reach, at }, 'trade-off': { ...chart, at, kind: 'points', series: chart.points, categories: [] } };
  for (const [id, each] of Object.entries(charts).filter(([, { title }]) => title)) {
    const slot = new Slot(id + '-' + settings.indexOf(setting));
    figure.append(slot.element);
    slot.show(each);
  }
}

/** Returns the section with the table of each setting, and a function that shows one. Many are folded, and drawn when they are opened. */
function settingsSection(settings) {
  const inside = make('div', {}), isFolded = settings.length > MAX_OPEN_SETTINGS;
  const element = isFolded ? folded('settings', 'Each setting with its tests: ' + settings.length, inside) : inside;
  const fill = () => {
    if (inside.hasChildNodes()) Slot.all.filter(slot => inside.contains(slot.element)).forEach(slot => slot.draw());
    else settings.forEach(setting => appendSetting(inside, setting, []));
    markWideTables();
  };
  const show = setting => {
    element.open = true;
    fill();
    const figure = byId('setting-' + settings.indexOf(setting));
    figure.focus({ preventScroll: true });
    figure.scrollIntoView();
  };
  if (isFolded) element.addEventListener('toggle', fill);
  else fill();
  return { element, show };
}

/** Returns what the timed faults did. A long list is folded. */
function faultList(lines) {
  const items = lines.map(line => make('p', { class: 'quiet' }, typeset(line)));
  return lines.length > 3 ? [folded('faults', `${lines[0]}, and ${lines.length - 1} more`, ...items.slice(1))] : items;
}

/** Returns the verdict on a real overlay, if the study has one. */
function verdict() {
  if (!data.verdict) return [];
  const { summary, command, notes } = data.verdict;
  return [make('div', { id: 'verdict' }, make('h2', {}, 'Verdict'), ...summary.map(line => make('p', { class: 'lead' }, typeset(line))),
    ...(command ? [make('pre', {}, command)] : []), ...notes.map(note => make('p', { class: 'note' }, make('b', {}, 'Note: '), typeset(note))))];
}

/** Returns the lists of links that best-changes would add or move. */
function changeLists() {
  return data.changes.map(({ title, at, headings, rows }) => make('div', { class: 'changes' }, make('h2', {}, title),
    make('figure', {}, scrollBox(title, tableElement([headings, ...rows])), toolRow(csvButton(() => describe(title, at, { ofFirstSeed: true }), () => [headings, ...rows])))));
}

/** @param picture the element with the heat map or the curve of the ranked result, or with the course of a fault */
function showAnswer(picture) {
  if (!data.answer) return;
  const { heading, caption, faults, overview, settings, legend } = data.answer, section = byId('answer');
  // The notes apply to all settings. Above the first table, they would push it off the screen of a phone.
  const notes = data.notes.open.map(note => make('p', { class: 'note' }, make('b', {}, 'Note: '), typeset(note)));
  const key = make('ul', { class: 'quiet' }, ...legend.map(line => make('li', {}, typeset(line))));
  section.hidden = false;
  section.append(...verdict(), ...changeLists(), make('h2', { id: 'answer-title' }, typeset(heading)),
    ...(overview ? [make('p', { class: 'lead' }, typeset(overview))] : []), make('p', { class: 'quiet' }, caption), ...faultList(faults));
  if (settings.length > 1) {
    const { element, show } = settingsSection(settings), bestFirst = [...settings].sort((a, b) => b.best - a.best);
    const title = `The ${hasRivals() ? 'leader' : 'result'} of each setting`;
    const leaders = make('figure', {}, make('h3', {}, title), ...leadersTable(bestFirst, show),
      make('p', { class: 'footnote' }, typeset(data.answer.key)), answerTools('leaders', {}, bestFirst.flatMap(leadingRows)));
    section.append(make('div', { class: 'plots' }, leaders, ...(picture ? [picture] : [])), ...notes, element, key);
  } else {
    appendSetting(section, settings[0], notes);
    if (picture) (section.querySelector('#setting-0 > .row') ?? byId('setting-0')).after(picture);
    section.append(key);
    // The charts of a single setting add little to its table, unless one shows the course of a fault.
    if (!data.figures.some(figure => figure.id === 'outage-time')) document.querySelector('main').prepend(byId('topology'));
  }
  // The description would push the ranking off the first screen if it is long, or on a phone.
  if (matchMedia('(max-width: 640px)').matches || byId('description').textContent.length > MAX_HEAD_LETTERS) section.append(byId('description'));
}
