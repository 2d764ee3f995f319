/* The one description of a chart or table, from which its title, its saved files and their names are made. */
/* global axes, data, inBrackets, shortly, valueIn, valuesOf */
/* exported describe, settingOf, shownValue */

/** Returns the setting of a figure, a run or a row of the summary. An n or k of 0 lies along an axis. */
function settingOf({ metric, n, k, at, point }) {
  const swept = at ?? data.summary.find(row => row.point === point)?.at;
  return { ...Object.fromEntries(Object.entries({ metric, n, k }).filter(([, value]) => value)), ...swept };
}

/** Returns the rows of the summary that have a setting. They lack the axes that only a ranking has, such as its groups. */
const rowsAt = setting => data.summary.filter(row =>
  Object.entries(setting).every(([name, value]) => [undefined, String(value)].includes(valueIn(row, name))));

const shownValue = (name, value) => axes.includes(name) ? shortly(name, value) : value;

function settingWords(name, value) {
  if (name === 'metric' && value === 'delay' && valuesOf(name).length === 1) return [];
  // A value stays on the line of its name.
  return name === 'metric' || name === 'policy' ? value : `${name}\u00a0=\u00a0${shownValue(name, value)}`;
}

/** Returns what is said of estimated delays at some points of the sweep. A share that holds at only some of them names these. */
function estimateNotes(points) {
  const notesAt = point => data.estimates[point]?.notes ?? [];
  return [...new Set(points.flatMap(notesAt))].map(note => {
    const own = points.filter(point => notesAt(point).includes(note));
    return note + inBrackets(own.length < points.length ? own.join('; ') : '');
  });
}

const asSentence = words => words[0].toUpperCase() + words.slice(1).replace(/\.$/, '') + '.';

/**
 * Returns the title, the run and its mode, a sentence on the seeds and intervals, the footnotes, and the columns that say the same in CSV.
 *
 * @param chosen the setting, to which everything is added that the run does not vary there
 * @param hidden the series that the reader has hidden
 * @param intervals what shows them, such as 'bands'; empty if nothing does
 */
function describe(result, chosen, { hidden = [], intervals = '', footnotes = [], ofFirstSeed = false } = {}) {
  const rows = rowsAt(chosen), distinct = valueOf => [...new Set(rows.map(valueOf))];
  const fixed = ['metric', 'n', 'k', ...axes].map(name => [name, ...distinct(row => valueIn(row, name))]).filter(entry => entry.length === 2);
  const setting = { ...Object.fromEntries(fixed), ...chosen }, points = distinct(row => row.point);
  const parts = [...Object.entries(setting).flatMap(entry => settingWords(...entry)), ...(hidden.length ? ['without ' + hidden.join(' and ')] : [])];
  const counts = ofFirstSeed ? [1] : distinct(row => row.seeds).sort((a, b) => a - b), seeds = [...new Set([counts[0], counts.at(-1)])].join(' to ');
  const percents = points.flatMap(point => data.estimates[point]?.percent ?? []);
  const warnings = (setting.mode ?? 'live') === 'live' ? data.notes.live.map(note => 'warning: ' + note) : [];
  const notes = [...warnings, ...footnotes, ...data.groupNotes, ...estimateNotes(points)].map(asSentence).join(' ');
  return {
    title: result + inBrackets(parts.join(', ')),
    run: data.meta.name + ', ' + ('mode' in setting ? 'mode ' + setting.mode : data.meta.mode),
    basis: ofFirstSeed ? 'From the first seed only.' : seeds === '1' ? 'From 1 seed, so there are no intervals.'
      : `From ${seeds} seeds; ${intervals ? intervals + ' are 95\u00a0% confidence intervals' : 'no intervals are shown'}.`,
    footnotes: notes,
    columns: { ...setting, seeds, ...(percents.length ? { estimated_percent: Math.max(...percents) } : {}), ...(notes ? { notes } : {}) }
  };
}
