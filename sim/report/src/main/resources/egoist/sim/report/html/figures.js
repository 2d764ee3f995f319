/* The options with which ECharts draws curves and bars. */
/* global color, data, inBrackets, make, policyOf, swatch, symbolOf, text, withHalf */
/* exported axis, barsOption, beginning, below, breakMark, extra, fittedPoints, footing, legend, linesOption, pen, rulerFor, tipStyle, wrapped */

/** The lower and upper edge of the interval at a point, null where there is none. It ends at zero unless the axis goes lower. */
const edges = (series, i, floor) => series.half[i] === null ? null : [Math.max(floor, series.y[i] - series.half[i]), series.y[i] + series.half[i]];

/** All of a curve's band as one polygon; error bars at the marked points if `apart`, or if there is only one point. */
function band(series, style, x, apart, marked, floor) {
  const points = x.map((x, i) => ({ x, edge: edges(series, i, floor) })).filter((point, i) => point.edge && (!apart || marked(i)));
  return {
    name: series.name, type: 'custom', silent: true, legendHoverLink: false, clip: true, z: 1, itemStyle: { color: style.color },
    encode: { x: 0, y: [1, 2] }, data: points.map(point => [point.x, ...point.edge]), tooltip: { show: false },
    renderItem: (params, api) => {
      if (params.dataIndex > 0 && !apart) return null;
      const low = points.map(point => api.coord([point.x, point.edge[0]]));
      const high = points.map(point => api.coord([point.x, point.edge[1]]));
      if (points.length === 1 || apart) {
        const [x, bottom] = low[params.dataIndex], top = high[params.dataIndex][1];
        const stroke = { stroke: style.color, lineWidth: 2 };
        return { type: 'group', children: [[x, top, x, bottom], [x - 4, top, x + 4, top], [x - 4, bottom, x + 4, bottom]].map(
          ([x1, y1, x2, y2]) => ({ type: 'line', shape: { x1, y1, x2, y2 }, style: stroke })) };
      }
      return { type: 'polygon', shape: { points: high.concat(low.reverse()) }, style: { fill: style.color, opacity: 0.22 } };
    }
  };
}

function axis(name, more) {
  return Object.assign({
    name, nameLocation: 'middle', nameTextStyle: { color: color('--quiet'), fontSize: 12, lineHeight: 14 },
    axisLabel: { color: color('--quiet'), hideOverlap: true, margin: 10 }, axisLine: { show: true, onZero: false, lineStyle: { color: color('--line') } },
    axisTick: { lineStyle: { color: color('--line') } }, splitLine: { lineStyle: { color: color('--line'), opacity: 0.6 } }
  }, more);
}

const tipStyle = () => ({
  backgroundColor: color('--paper'), borderColor: color('--line'), textStyle: { color: color('--ink'), fontSize: 13 }, confine: true
});

/** Each policy with its colour, dash and marker, as its curve. */
const legend = names => ({
  top: 0, left: 0, type: 'plain', itemWidth: 38, itemHeight: 10, textStyle: { color: color('--ink') }, data: names,
  inactiveColor: color('--off'), inactiveBorderColor: color('--off'), lineStyle: { inactiveColor: color('--off') }
});

const pen = document.createElement('canvas').getContext('2d');
pen.font = '12px sans-serif';

/** Breaks a text into the lines that fit a width at a font size. */
function wrapped(words, size, width) {
  const lines = [];
  for (const word of words.split(' ')) {
    const longer = lines.at(-1) + ' ' + word;
    if (lines.length && pen.measureText(longer).width * size / 12 <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Where the plot begins below a legend, which takes as many rows as its names need. */
function below(names, width, mark = 38) {
  let rows = 1, used = 0;
  for (const name of names) {
    const room = mark + 16 + pen.measureText(name).width;
    if (used > 0 && used + room > width) {
      rows++;
      used = 0;
    }
    used += room;
  }
  return 14 + 20 * rows;
}

/** Whether names along the bottom are too long to stand side by side, and the room that they need below the plot. */
function footing(names, width) {
  const longest = Math.max(0, ...names.map(name => pen.measureText(name).width));
  const turned = names.length > 0 && longest > (width - 90) / names.length - 8;
  return { turned, foot: turned ? 44 + longest / 2 : 44 };
}

/** Where the plot begins: far enough to the right that no turned name below it is cut. */
function beginning(left, names, turned, width) {
  const room = names.map((name, i) => {
    const share = (i + 0.5) / names.length;
    return (pen.measureText(name).width * 0.87 + 12 - share * (width - 22)) / (1 - share);
  });
  return turned ? Math.min(Math.max(left, ...room), width * 0.4) : left;
}

/** The height of a figure beyond the usual one: what a long legend and turned names would take from the plot. */
function extra(figure, width) {
  return Math.round(footing(figure.categories, width).foot - 44 + below(figure.series.map(series => series.name), width, figure.kind === 'bars' ? 16 : 38) - 34);
}

/** The axis along the bottom: names at 0, 1, ... or numbers, whole ones only where all are. */
function across(figure, turned) {
  const all = figure.series.flatMap(series => series.x).filter(x => x !== null), names = figure.categories;
  const low = Math.min(...all), high = Math.max(...all);
  if (names.length) {
    return { type: 'value', min: -0.5, max: names.length - 0.5, interval: 0.5, splitLine: { show: false }, axisTick: { show: false },
      axisLabel: { color: color('--quiet'), margin: 10, interval: 0, showMinLabel: false, showMaxLabel: false, rotate: turned ? 30 : 0,
        formatter: value => Number.isInteger(value) ? names[value] || '' : '' } };
  }
  if (low > 0 && high >= 20 * low && figure.id.endsWith('-n')) return { type: 'log' };
  if (figure.distribution || !all.every(Number.isInteger)) {
    const room = figure.distribution ? 0 : (high - low) * 0.03;
    return room ? { type: 'value', min: low - room, max: high + room, axisLabel: { color: color('--quiet'), hideOverlap: true, margin: 10,
      showMinLabel: false, showMaxLabel: false } } : { type: 'value' };
  }
  const room = low === high ? 1 : (high - low) * 0.03;
  return { type: 'value', min: low - room, max: high + room, minInterval: 1, axisLabel: { color: color('--quiet'), hideOverlap: true, margin: 10,
    showMinLabel: false, showMaxLabel: false, formatter: value => Number.isInteger(value) && value >= Math.min(0, low) ? String(value) : '' } };
}

/** The mark of an axis that does not begin at zero. */
const breakMark = (left, foot) => ({
  type: 'polyline', silent: true, z: 9, shape: { points: [[0, 0], [0, -5], [-5, -8], [5, -14], [0, -17], [0, -22]].map(([x, y]) => [left + x, foot + y]) },
  style: { stroke: color('--ink'), lineWidth: 2, fill: 'none' }
});

/** How far the name of an upright axis stands from it, behind its numbers. */
function beside([min, max, interval]) {
  const marks = Array.from({ length: Math.round((max - min) / interval) + 1 }, (mark, i) => text(min + i * interval));
  return Math.max(56, 22 + Math.max(...marks.map(mark => pen.measureText(mark).width)));
}

/**
 * Returns the series that shades the warm-up and the faults, whichever curves are hidden. Each fault's name has its own line, because
 * their periods may overlap.
 */
function shading(figure, end) {
  const area = (name, from, until, tone, line) => [
    { name, xAxis: from, itemStyle: { color: color(tone) }, label: { offset: [0, 14 * line] } }, { xAxis: Math.min(until, end) }];
  const warmup = figure.warmup === null ? [] : [area('warm-up', -Infinity, figure.warmup, '--quiet', 0)];
  const faults = (figure.faults || []).map(([name, [from, until]], i) => area(name, from || -Infinity, until, '--fault', warmup.length + i));
  const markArea = {
    silent: true, itemStyle: { opacity: 0.13 }, data: [...warmup, ...faults],
    label: { position: 'insideTopLeft', color: color('--quiet'), backgroundColor: color('--panel'), padding: [0, 2], opacity: 1 }
  };
  return markArea.data.length ? [{ type: 'line', data: [], markArea }] : [];
}

/** Returns the points that the y axis of some curves must cover. As in ValueAxis.java, these exclude the outliers of the warm-up. */
function fittedPoints(curves, warmup) {
  const points = curves.flatMap(({ x, y, half }) => y.map((mean, i) => [mean, half[i], warmup !== null && x[i] <= warmup])).filter(([mean]) => mean !== null);
  const later = Math.max(0, ...points.filter(([, , early]) => !early).map(([mean]) => mean));
  return points.flatMap(([mean, half, early]) => !early || !later ? [[mean, half]] : mean <= 2 * later ? [[mean, 0]] : []);
}

/** Returns an axis with round ticks for some points, each a mean and half its interval. The rules are those of ValueAxis.java. */
function rulerFor(points, label) {
  const means = points.map(([mean]) => mean), low = Math.min(...points.map(([mean, half]) => mean - half));
  const reach = Math.max(0, ...points.map(([mean, half]) => mean + half)), negative = Math.min(...means) < 0;
  const most = Math.max(0, ...means), limit = /\(%/.test(label) && most <= 100 ? 100 : Infinity;
  const end = negative ? reach : Math.min(reach, 2.5 * most, limit);
  const start = negative ? low : low > 0.7 * end && low < end ? low - (end - low) / 4 : 0, rough = (end - start || 1) / 5;
  const step = [1, 2, 2.5, 5, 10].map(part => part * 10 ** Math.floor(Math.log10(rough))).find(each => each >= rough);
  return [step * Math.floor(start / step), step * Math.max(Math.ceil(end / step), Math.floor(start / step) + 1), step].map(value => Number(value.toPrecision(12)));
}

function linesOption(figure, width, height) {
  const names = figure.series.map(series => series.name), apart = figure.categories.length > 0;
  const few = !figure.distribution && (apart || figure.series.every(series => series.x.length <= 15));
  const [min, max, interval] = figure.ruler, gap = beside(figure.ruler);
  const { turned, foot } = footing(figure.categories, width), top = below(names, width), yName = wrapped(figure.yLabel, 12, height - top - foot + 16);
  const left = beginning(gap + 2 + 14 * yName.length, figure.categories, turned, width);
  const alone = figure.series.every(series => series.x.length === 1);
  const xs = figure.series.flatMap(series => series.x), low = Math.min(...xs), high = Math.max(...xs), xAxis = across(figure, turned);
  // Error bars at the same x stand side by side; on dense curves they take turns instead.
  const moved = (x, i) => {
    const place = figure.errorBars && few && !alone ? i - (names.length - 1) / 2 : 0, share = place * Math.min(0.01, 0.05 / names.length);
    return apart ? x + place * Math.min(0.08, 0.6 / names.length) : xAxis.type === 'log' ? x * (high / low) ** share : x + share * (high - low);
  };
  return {
    animation: false, textStyle: { color: color('--ink') }, legend: legend(names),
    grid: { left, right: 22, top, bottom: foot },
    graphic: min > 0 ? [breakMark(left, height - foot)] : [],
    xAxis: axis(figure.xLabel, Object.assign({ nameGap: foot - 16 }, xAxis)),
    yAxis: axis(yName.join('\n'), { type: 'value', nameGap: gap, min, max, interval }),
    tooltip: Object.assign({ trigger: apart || figure.distribution || (figure.errorBars && few) ? 'item' : 'axis', formatter: found => lineTip(figure, [found].flat()) }, tipStyle()),
    series: figure.series.flatMap((series, i) => {
      const style = policyOf(series.name), x = series.x.map(x => moved(x, i)), step = Math.ceil(x.length / 6);
      const marked = point => few || point % step === Math.floor((2 * i + 1) * step / (2 * names.length));
      return [{
        name: series.name, type: 'line', z: 1 + style.width, data: x.map((x, i) => [x, series.y[i]]), symbol: symbolOf(style), showSymbol: true, showAllSymbol: true, connectNulls: true,
        symbolSize: (value, point) => marked(point.dataIndex) ? 4.5 * style.width : 0, itemStyle: { color: style.color },
        lineStyle: { color: style.color, width: style.width, type: style.dash.length ? style.dash : 'solid' }, emphasis: { focus: 'series' },
        // The pointer stays on a legend's entry after a click, and would dim the curves that remain.
        legendHoverLink: false
      }, band(series, style, x, figure.errorBars, marked, Math.min(0, min))];
    }).concat(shading(figure, high))
  };
}

function lineTip(figure, found) {
  const lines = found.filter(point => point.seriesType === 'line');
  if (!lines.length) return '';
  const x = figure.series.find(candidate => candidate.name === lines[0].seriesName).x[lines[0].dataIndex];
  const tip = make('div', { class: 'tip' }, make('b', {}, figure.xLabel + ': ' + (figure.categories[Math.round(x)] || text(x))));
  for (const point of lines) {
    const series = figure.series.find(candidate => candidate.name === point.seriesName);
    tip.append(make('div', {}, swatch(policyOf(series.name)),
      series.name + ': ' + withHalf(series.y[point.dataIndex], series.half[point.dataIndex]) + inBrackets(series.remarks?.[point.dataIndex])));
  }
  return tip;
}

/** The layers of all bars on the page, so that each has one colour. */
const layers = [...new Set(data.figures.filter(figure => figure.kind === 'bars').flatMap(figure => figure.series.map(series => series.name)))];

function barsOption(figure, width) {
  const names = figure.series.map(series => series.name), { turned, foot } = footing(figure.categories, width);
  // Tones that are alike in grey differ by their lines: the angle of each, null for none.
  const hatches = [null, null, Math.PI / 4, -Math.PI / 4, 0, Math.PI / 2, null, Math.PI / 4];
  const decal = i => hatches[i] === null ? { symbol: 'none' } : {
    symbol: 'rect', symbolSize: 1, dashArrayX: [1, 0], dashArrayY: [1.5, 4.5], rotation: hatches[i], color: i % 2 ? 'rgba(0,0,0,0.45)' : 'rgba(255,255,255,0.65)'
  };
  const tones = ['#2f86c9', '#f2b48a', '#00785a', '#dcb6dc', '#8a6200', '#a8dbe4', '#5e4526', '#c3c8cd'];
  // Where the tones repeat, their lines differ.
  const look = i => ({ color: tones[i % tones.length], decal: decal((i + 4 * Math.floor(i / tones.length)) % tones.length) });
  return {
    animation: false, textStyle: { color: color('--ink') },
    legend: { ...legend(names), itemWidth: 16, itemHeight: 14 },
    grid: { left: beginning(74, figure.categories, turned, width), right: 14, top: below(names, width, 16), bottom: foot },
    xAxis: axis('', { type: 'category', data: figure.categories, axisLabel: { color: color('--quiet'), margin: 10, interval: 0, rotate: turned ? 30 : 0 } }),
    yAxis: axis(figure.yLabel, { type: 'value', nameGap: 58 }),
    tooltip: Object.assign({ trigger: 'item', formatter: point => make('div', { class: 'tip' },
      make('b', {}, point.name), point.seriesName + ': ' + text(point.value)) }, tipStyle()),
    series: figure.series.map(series => ({
      name: series.name, type: 'bar', stack: 'all', data: series.y, itemStyle: look(layers.indexOf(series.name)), barMaxWidth: 70
    }))
  };
}
