/* The overview of a sweep: what changes along each axis, while the other settings stay as chosen. */
/* global axes, data, make, shortly, text, unitOf, valuesOf, wider, withHalf */
/* exported costsAreAnswered, trendsOf */

/** Returns whether the answer has ranked the policies by their costs, which the overview then does not repeat. */
const costsAreAnswered = () => data.answer?.ofPolicies && data.answer.ofCosts;

/** Returns whether an axis has an order: all its values are numbers, percentages or durations. */
const isOrdered = values => values.every(value => /^-?[\d.]+(e[+-]?\d+)?(%|us|ms|s|m|h|d)?$/i.test(value));

function magnitude(value) {
  const factors = { '%': 0.01, us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600, d: 86400 };
  return parseFloat(value) * (factors[/[a-z%]*$/.exec(value)[0]] || 1);
}

/** Returns the summary rows that differ from the chosen setting only along an axis, in the order of that axis. */
function rowsAlong(axis, chosen) {
  const held = data.summary.find(row => row.point === chosen.point).at;
  const rows = data.summary.filter(row => row.metric === chosen.metric && row.k === chosen.k && row.cost !== null
    && (row.n === chosen.n || !data.dimensions.includes('n')) && axes.every(name => name === axis || row.at[name] === held[name]));
  return isOrdered(valuesOf(axis)) ? rows.sort((a, b) => magnitude(a.at[axis]) - magnitude(b.at[axis])) : rows;
}

/** Describes a curve of {at, mean, half}: its ends, and any peak or dip of more than 2 % between them. */
function course(points, ordered, unit) {
  const figure = point => withHalf(point.mean, point.half) + unit + ' at ' + point.at;
  const byMean = [...points].sort((a, b) => a.mean - b.mean), lowest = byMean[0], highest = byMean.at(-1);
  if (lowest.mean === highest.mean) return 'stays at ' + withHalf(lowest.mean, lowest.half) + unit;
  if (!ordered) return 'ranges from ' + figure(lowest) + ' to ' + figure(highest);
  const first = points[0], last = points.at(-1), change = 100 * (last.mean / first.mean - 1);
  const peak = highest.mean > 1.02 * Math.max(first.mean, last.mean);
  const dip = lowest.mean < 0.98 * Math.min(first.mean, last.mean);
  return 'goes from ' + figure(first) + ' to ' + figure(last)
    + (Number.isFinite(change) ? ' (' + (change < 0 ? '−' : '+') + text(Math.abs(change), 2) + '\u00a0%)' : '')
    + (peak ? ', with a peak of ' + figure(highest) : '') + (dip ? ', with a dip to ' + figure(lowest) : '');
}

/** Names the policy that is significantly best at each value, with neighbouring values of the same outcome joined. */
function leaders(axis, rows) {
  if (costsAreAnswered()) return '';
  const spans = [];
  for (const value of new Set(rows.map(row => row.at[axis]))) {
    const rivals = rows.filter(row => row.at[axis] === value && row.standing);
    if (rivals.length < 2) continue;
    const ahead = rivals.filter(row => row.standing !== 'worse');
    const name = ahead.length === 1 ? ahead[0].policy : 'no policy';
    if (spans.at(-1)?.name !== name) spans.push({ name, values: [] });
    spans.at(-1).values.push(shortly(axis, value));
  }
  if (spans.length === 1) return 'At every value, ' + spans[0].name + ' is significantly best.';
  return spans.length ? 'Significantly best: ' + spans.map(span => span.name + ' at ' + span.values.join(', ')).join('; ') + '.' : '';
}

function trendOf(axis, chosen) {
  const rows = rowsAlong(axis, chosen), ordered = isOrdered(valuesOf(axis));
  if (axis === 'mode' && data.modes.names.length) {
    // The modes are not ranked against each other; they have a table of their own.
    const best = leaders(axis, rows).replace('At every value', 'In every mode').replace(/ at (game|protocol|live)/g, ' in mode $1');
    return best ? [make('h3', {}, 'Across the modes'), make('p', {}, best)] : [];
  }
  // An axis that does not affect the links, such as the forwarding rule, has no trend.
  if (rows.every(row => row.cost === rows.find(first => first.policy === row.policy).cost)) return [];
  const unit = unitOf(chosen.metric) ? '\u00a0' + unitOf(chosen.metric) : '';
  const quantity = (wider(chosen.metric) ? 'bandwidth' : 'cost') + (rows.some(row => row.penalized) ? ' including penalty' : '');
  const items = [...new Set(rows.map(row => row.policy))].flatMap(policy => {
    const own = rows.filter(row => row.policy === policy);
    if (own.length < 2) return [];
    const point = (row, mean, half) => ({ at: shortly(axis, row.at[axis]), mean, half });
    const groups = [...new Set(data.groups.map(row => row.group))].map(group => [group, own.flatMap(row => data.groups
      .filter(each => each.group === group && each['path-cost'][0] !== null && ['policy', 'point', 'metric', 'n', 'k'].every(key => each[key] === row[key]))
      .map(each => point(row, ...each['path-cost'])))]).filter(([, points]) => points.length > 1);
    return [make('li', {}, policy + ': the ' + quantity + ' ' + course(own.map(row => point(row, row.cost, row.half)), ordered, unit) + '.'
      + groups.map(([group, points]) => ' The path cost of the group ' + group + ' ' + course(points, ordered, unit) + '.').join(''))];
  });
  return items.length ? [make('h3', {}, 'Along ' + axis), make('ul', {}, ...items), make('p', {}, leaders(axis, rows))] : [];
}

/** Returns the elements that describe all swept axes; none if the run has no sweep. */
function trendsOf(chosen) {
  return axes.flatMap(axis => trendOf(axis, chosen));
}
