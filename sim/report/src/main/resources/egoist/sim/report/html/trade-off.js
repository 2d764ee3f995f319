/* The chart of a ranking's outcome against the traffic that each value needs for it. */
/* global axis, below, breakMark, clamp, color, legend, make, pen, policyOf, symbolOf, text, tipStyle, withHalf */
/* exported tradeOffOption */

/** Grid lines at 1, 2 and 5 times the powers of ten, which a logarithmic axis of ECharts cannot label. */
function logTicks({ from, to }) {
  const ticks = [];
  for (let power = 10 ** Math.floor(Math.log10(from)); power <= to; power *= 10) {
    ticks.push(...(to > 200 * from ? [1] : [1, 2, 5]).map(part => part * power).filter(tick => tick >= from && tick <= to));
  }
  return {
    silent: true, symbol: 'none', z: 0, precision: 9, lineStyle: { color: color('--line'), type: 'solid' }, data: ticks.map(tick => ({ xAxis: tick })),
    label: { position: 'start', color: color('--quiet'), formatter: tick => text(tick.value) }
  };
}

/** Returns the two bars of a point's intervals, each as its ends. */
function intervalBars(chart, { at: [x, y], half: [across, up] }) {
  return [[[Math.max(chart.from, x - across), y], [Math.min(chart.to, x + across), y]], [[x, y - up], [x, y + up]]];
}

/** Whether a line from one place to another touches a box. */
function crosses([[x1, y1], [x2, y2]], [x, y, w, h]) {
  const sides = [[x, y], [x + w, y], [x, y + h], [x + w, y + h]].map(([cx, cy]) => Math.sign((x2 - x1) * (cy - y1) - (y2 - y1) * (cx - x1)));
  return Math.min(x1, x2) <= x + w && Math.max(x1, x2) >= x && Math.min(y1, y2) <= y + h && Math.max(y1, y2) >= y && sides.some(side => side !== sides[0]);
}

/**
 * Returns for each point the offset at which its name covers no marker, line or other name, and stays inside the plot.
 * Without such a place, only the legend names the point.
 */
function nameOffsets({ from, to, ruler: [min, max] }, points, segments, width, height) {
  const place = ([x, y]) => [width * Math.log(x / from) / Math.log(to / from), height * (max - y) / (max - min)];
  const places = points.map(point => place(point.at)), lines = segments.map(ends => ends.map(place));
  const taken = places.map(([x, y]) => [x - 6, y - 6, 12, 12]);
  const isFree = ([x, y, w, h]) => x >= 0 && y >= 0 && x + w <= width && y + h <= height && !lines.some(line => crosses(line, [x, y, w, h]))
    && taken.every(([x2, y2, w2, h2]) => x >= x2 + w2 || x2 >= x + w || y >= y2 + h2 || y2 >= y + h);
  return places.map(([x, y], i) => {
    const w = pen.measureText(points[i].name).width + 6, aside = w / 2 + 7;
    const box = ([dx, dy]) => [x + dx - w / 2, y + dy - 8, w, 16];
    const beside = [[aside, 0], [-aside, 0], [0, -17], [0, 17], [aside, -12], [-aside, -12], [aside, 12], [-aside, 12]];
    // A narrow chart often has room only at the ends of the point's vertical bar.
    const beyond = height * points[i].half[1] / (max - min) + 10, inwards = clamp(x, w / 2 + 1, width - w / 2 - 1) - x;
    const offset = [...beside, [inwards, -beyond], [inwards, beyond]].find(each => isFree(box(each)));
    if (offset) taken.push(box(offset));
    return offset;
  });
}

function pointSeries(chart, point, offset) {
  const { name, at: [x, y], half: [across, up], competes } = point;
  const own = policyOf(name), style = { color: own.color, opacity: competes ? 1 : 0.35 };
  const tip = () => make('div', { class: 'tip' }, make('b', {}, name),
    make('div', {}, chart.xLabel + ': ' + withHalf(x, across)), make('div', {}, chart.yLabel + ': ' + withHalf(y, up)));
  return [
    {
      name, type: 'scatter', z: 4, symbol: symbolOf(own), symbolSize: 12, itemStyle: style, data: [[x, y]], tooltip: { formatter: tip },
      label: { show: Boolean(offset), position: 'inside', offset, color: color('--ink'), backgroundColor: color('--panel'), opacity: 1,
        fontFamily: 'sans-serif', formatter: () => name }
    },
    ...intervalBars(chart, point).map(ends => ({ name, type: 'line', silent: true, symbol: 'none', lineStyle: style, data: ends }))
  ];
}

/** Returns the ends of the x axis for some points. The rule is that of TradeOff.java. */
function spanOf(points) {
  const xs = points.map(point => point.at[0]), low = Math.min(...xs), high = Math.max(...xs), margin = Math.max(1.2, Math.sqrt(5 * low / high));
  return { from: low / margin, to: high * margin };
}

function tradeOffOption(whole, width, height) {
  const chart = whole.shown ? { ...whole, ...spanOf(whole.shown) } : whole;
  const hidden = { show: false }, names = chart.points.map(point => point.name), [min, max, interval] = chart.ruler;
  const grid = { left: 66, right: 20, top: 1.1 * below(names, width - 10, 12), bottom: 44 }, shown = chart.shown ?? chart.points;
  const lines = chart.lines.map(line => line.flatMap(name => shown.filter(point => point.name === name)).map(point => point.at));
  const segments = [...shown.flatMap(point => intervalBars(chart, point)), ...lines.flatMap(line => line.slice(1).map((end, i) => [line[i], end]))];
  const offsets = nameOffsets(chart, shown, segments, width - grid.left - grid.right, height - grid.top - grid.bottom);
  return {
    animation: false, tooltip: tipStyle(), grid, legend: { ...legend(names), itemWidth: 12, itemHeight: 12 },
    graphic: min > 0 ? [breakMark(grid.left, height - grid.bottom)] : [],
    xAxis: axis(chart.xLabel, { type: 'log', min: chart.from, max: chart.to, nameGap: 26, axisLabel: hidden, axisTick: hidden, splitLine: hidden }),
    yAxis: axis(chart.yLabel, { type: 'value', nameGap: 52, min, max, interval }),
    series: [...chart.points.flatMap(point => pointSeries(chart, point, offsets[shown.indexOf(point)])), ...lines.map((line, i) => ({
      type: 'line', silent: true, symbol: 'none', lineStyle: { color: color('--quiet'), width: 1 }, markLine: i === 0 ? logTicks(chart) : undefined, data: line
    }))]
  };
}
