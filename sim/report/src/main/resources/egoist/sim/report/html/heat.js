/* The options with which ECharts draws a heat map. */
/* global axis, beginning, color, footing, make, pen, text, tipStyle, withHalf */
/* exported heatExtra, heatOption, layerOf */

/** From the best value to the worst. */
const HEAT_COLORS = ['#fde725', '#7ad151', '#22a884', '#2a788e', '#414487', '#440154'];
const CELL_LINE = 13, MAX_LABELLED_ROWS = 24;

const layerOf = (figure, name) => figure.series.find(layer => layer.name === name) || figure.series[0];

/** Names of a map's columns; numbers stay level, and some of many are left out. */
const columnNames = figure => figure.columns.some(name => Number.isNaN(Number(name))) ? figure.columns : [];

/** Returns the height beyond the usual one that turned names and many rows need. */
function heatExtra(figure, width) {
  const rows = figure.rows.length <= MAX_LABELLED_ROWS ? Math.max(0, figure.rows.length - 6) : 0;
  return Math.round(footing(columnNames(figure), width).foot - 44) + 2 * CELL_LINE * rows;
}

/**
 * Returns the fullest texts that fit all cells of a layer, with their font size. The interval is given up first, then the
 * size, the missing share and a digit. If even that is too wide, the colours and the table must do.
 */
function cellTexts(layer, width, height) {
  const mean = (i, digits) => (layer.lowerBounds?.[i] ? '>' : '') + text(layer.z[i], digits);
  const interval = i => layer.lowerBounds?.[i] ? mean(i, 3) : withHalf(layer.z[i], layer.half[i]);
  const share = i => layer.shares?.[i] ? ['(' + layer.shares[i] + ')'] : [];
  const forms = [[12, i => [interval(i), ...share(i)]], [12, i => [mean(i, 3), ...share(i)]], [10, i => [mean(i, 3), ...share(i)]],
    [12, i => [mean(i, 3)]], [10, i => [mean(i, 3)]], [9, i => [mean(i, 2)]]];
  const fits = ({ size, cells }) => cells.every(lines => lines.length * CELL_LINE <= height
    && lines.every(line => pen.measureText(line).width * size / 12 <= width - 3));
  return forms.map(([size, lines]) => ({ size, cells: layer.z.map((z, i) => lines(i)) })).find(fits);
}

function heatTip(figure, layer, i) {
  return make('div', { class: 'tip' },
    make('b', {}, `${figure.xLabel} = ${figure.columns[layer.x[i]]}, ${figure.yLabel} = ${figure.rows[layer.y[i]]}`),
    make('div', {}, figure.label + ': ' + withHalf(layer.z[i], layer.half[i])), layer.remarks?.[i] ?? '');
}

function heatOption(figure, width, height, shown) {
  const layer = layerOf(figure, shown), [low, high] = layer.range, { turned, foot } = footing(columnNames(figure), width);
  const beside = Math.min(width * 0.3, Math.max(...figure.rows.map(name => pen.measureText(name).width)) + 1);
  const grid = { left: beginning(beside + 40, figure.columns, turned, width), right: 8, top: 10, bottom: 54 + foot };
  const texts = cellTexts(layer, (width - grid.left - grid.right) / figure.columns.length, (height - grid.top - grid.bottom) / figure.rows.length);
  const isDark = z => high > low && (figure.moreIsBetter ? high - z : z - low) > 0.55 * (high - low);
  const label = more => ({ color: color('--quiet'), margin: 10, ...more });
  const [lowEnd, highEnd] = figure.moreIsBetter ? ['worse', 'better'] : ['better', 'worse'];
  const cell = (x, i) => ({
    value: [x, layer.y[i], layer.z[i]], label: { color: isDark(layer.z[i]) && !layer.cannotWin?.[i] ? '#fff' : '#000' },
    ...(layer.cannotWin?.[i] ? { visualMap: false, itemStyle: { color: '#d5dae0' } } : {})
  });
  return {
    animation: false, textStyle: { color: color('--ink') }, grid,
    xAxis: axis(figure.xLabel, { type: 'category', data: figure.columns, nameGap: foot - 18,
      axisLabel: label(turned ? { interval: 0, rotate: 30 } : { hideOverlap: true }) }),
    yAxis: axis(figure.yLabel, { type: 'category', data: figure.rows, nameGap: beside + 22,
      axisLabel: label({ hideOverlap: true, width: beside, overflow: 'truncate' }) }),
    graphic: [{ type: 'text', left: 'center', bottom: 32, silent: true, style: { text: figure.label, fill: color('--quiet'), width, overflow: 'truncate' } }],
    visualMap: {
      min: low, max: high, orient: 'horizontal', left: 'center', bottom: 0, itemHeight: 110, hoverLink: false,
      textStyle: { color: color('--quiet') }, text: [text(high, 3) + ' ' + highEnd, lowEnd + ' ' + text(low, 3)],
      inRange: { color: figure.moreIsBetter ? [...HEAT_COLORS].reverse() : HEAT_COLORS }
    },
    tooltip: { formatter: point => heatTip(figure, layer, point.dataIndex), ...tipStyle() },
    series: [{
      type: 'heatmap', data: layer.x.map(cell), itemStyle: { borderColor: color('--paper'), borderWidth: 1 },
      label: { show: Boolean(texts), fontSize: texts?.size, fontFamily: 'sans-serif', lineHeight: CELL_LINE,
        formatter: point => texts?.cells[point.dataIndex].join('\n') }
    }]
  };
}
