/* Sweeps: a choice for every axis, and a map over any two of the axes, n and k. */
/* global address, data, select, Slot */
/* exported axes, pointWith, shortly, SweepMap, valueIn, valuesOf */

const axes = [...new Set(data.summary.flatMap(row => Object.keys(row.at)))];
const valueIn = (row, name) => (row.at[name] ?? (['metric', 'n', 'k', 'policy'].includes(name) ? row[name] : undefined))?.toString();
const valuesOf = name => [...new Set(data.summary.map(row => String(valueIn(row, name))))].sort((a, b) => a - b || 0);

/** A value of an axis for people: a data file without its folder, where that is enough to tell it. */
function shortly(name, value) {
  const bare = text => String(text).replace(/^.*[/\\]/, ''), all = valuesOf(name);
  return new Set(all.map(bare)).size === all.length ? bare(value) : value;
}

/** The point that has a value on an axis and else is as near to the chosen one as there is. */
function pointWith(point, name, value) {
  const now = (data.summary.find(row => row.point === point) || { at: {} }).at;
  const agreeing = row => axes.filter(axis => axis !== name && row.at[axis] === now[axis]).length;
  const there = data.summary.filter(row => row.at[name] === value);
  return there.length ? there.reduce((best, row) => agreeing(row) > agreeing(best) ? row : best).point : point;
}

/** A result over two dimensions of the run. It starts with the ranked result, and with the other dimensions as in the best setting. */
class SweepMap {
  constructor() {
    this.usable = data.maps.length > 0;
    this.slot = new Slot('sweep');
  }

  show() {
    if (!this.usable) return;
    const settings = data.answer?.settings ?? [];
    const best = (settings.find(setting => setting.best) ?? settings[0])?.at ?? {}, picks = [];
    let maps = data.maps.flatMap(map => [map, turned(map)]);
    // Each choice offers what the choices before it leave.
    const narrow = (name, label, valueOf, usual, textOf = valueOf) => {
      const options = [...new Map(maps.map(map => [valueOf(map), { value: valueOf(map), text: textOf(map) }])).values()];
      const values = options.map(option => option.value), value = address.pick('sweep.' + name, values, values.includes(usual) ? usual : values[0]);
      maps = maps.filter(map => valueOf(map) === value);
      if (options.length > 1) picks.push(this.choice(name, label, options, value));
    };
    narrow('metric', 'Metric ', map => map.metric, best.metric);
    narrow('value', 'Value ', map => map.value, data.ranked.id, map => map.name);
    narrow('x', 'Columns ', map => map.x);
    narrow('y', 'Rows ', map => map.y);
    Object.keys(maps[0].held).forEach(name => narrow('at.' + name, name + ' ', map => map.held[name], best[name], map => shortly(name, map.held[name])));
    const [map] = maps;
    this.x = map.x;
    this.slot.show({ ...map, id: 'sweep', kind: 'heat', title: `${map.name} over ${map.x} and ${map.y}`, at: map.held, xLabel: map.x, yLabel: map.y,
      caption: `${map.moreIsBetter ? 'More' : 'Less'} is better. The colours span the values of this policy only.` }, ...picks);
  }

  choice(name, label, options, chosen) {
    const element = select(label, options, chosen, value => {
      address.set('sweep.' + name, value);
      this.show();
      [...this.slot.element.querySelectorAll('select')].find(box => box.dataset.pick === name).focus({ preventScroll: true });
    });
    element.querySelector('select').dataset.pick = name;
    return element;
  }
}

const turned = map => ({
  ...map, x: map.y, y: map.x, columns: map.rows, rows: map.columns, series: map.series.map(series => ({ ...series, x: series.y, y: series.x }))
});
