/* A chart on the page, with its table and its downloads. */
/* global address, barsOption, checkbox, csvButton, data, describe, echarts, extra, fittedPoints, folded, heatExtra, heatOption, imageButtons,
   inBrackets, layerOf, linesOption, make, markWideTables, root, rulerFor, scrollBox, select, settingOf, tableElement, text, toolRow, tradeOffOption,
   withHalf, withIntervalHeading */
/* exported Slot */

/** A page with more charts draws each only when the reader comes near it. */
const MAX_CHARTS_AT_ONCE = 30;

/** A place on the page for all figures of one kind, of which the choices pick one. */
class Slot {
  static all = [];

  /** Draws the charts that come within half a screen of the window. */
  static watcher = new IntersectionObserver(entries => entries.forEach(({ target, isIntersecting }) => {
    const slot = Slot.all.find(each => each.plot === target);
    slot.isNear = isIntersecting;
    if (isIntersecting && slot.isStale) slot.draw();
  }), { rootMargin: '50% 0px' });

  constructor(id) {
    this.id = id;
    this.title = make('h3', {});
    this.caption = make('p', {});
    this.pick = make('div', { class: 'row' });
    this.plot = make('div', { class: 'plot', role: 'img', id: 'plot-' + id });
    this.footnote = make('p', { class: 'footnote' });
    this.table = scrollBox('');
    this.details = folded('table.' + id, 'Table', this.table);
    this.details.addEventListener('toggle', () => this.fillTable());
    // The chart's own legend does the same, but the keyboard cannot reach it.
    this.switches = make('div', { class: 'row switches' });
    this.legend = folded('legend.' + id, 'Show or hide series', this.switches);
    const description = () => this.description();
    this.element = make('figure', { id: 'figure-' + id, hidden: true }, make('figcaption', {}, this.title, this.caption, this.pick), this.plot, this.footnote,
      toolRow(csvButton(description, () => numbersOf(this.visible())), ...imageButtons(description, this.plot, () => this.option())),
      this.details, this.legend);
    Slot.all.push(this);
    Slot.watcher.observe(this.plot);
  }

  /** @param more choices of the figure's own, to stand above it */
  show(figure, ...more) {
    this.figure = figure;
    this.element.hidden = !figure;
    if (!figure) return;
    this.pick.replaceChildren(...more, ...(figure.kind === 'heat' ? [this.policyChoice(more)] : []));
    this.legend.hidden = figure.kind === 'heat';
    this.switches.replaceChildren(...this.names().map(name => checkbox(this.isShown(name), shown => this.setShown(name, shown), name)));
    this.refresh();
  }

  /** Follows a change of the figure or of its hidden series. */
  refresh() {
    const { title, caption, basis, footnotes } = this.description();
    this.title.textContent = title;
    this.caption.textContent = caption + ' ' + basis;
    this.footnote.textContent = footnotes;
    this.plot.setAttribute('aria-label', `${title}: ${this.visible().series.map(series => series.name).join(', ')}. The numbers are in the table below.`);
    this.table.setAttribute('aria-label', 'Table of ' + title);
    this.fillTable();
    this.draw();
  }

  /** Returns the figure with only the series that the reader sees. */
  visible() {
    const { figure } = this;
    return { ...figure, series: figure.kind === 'heat' ? [layerOf(figure, this.shown)] : figure.series.filter(series => this.isShown(series.name)) };
  }

  description() {
    const figure = this.visible(), isHeat = figure.kind === 'heat', isWhole = !isHeat && this.names().every(name => this.isShown(name));
    const marks = { lines: figure.errorBars ? 'error bars' : 'bands', points: 'the lines through the points', heat: 'values after ±' }[figure.kind];
    const footnotes = (isWhole ? figure.footnotes : figure.series.flatMap(series => series.footnotes ?? [])) ?? [];
    const missesOutages = figure.faults?.length > 0 && figure.warmup !== null;
    const description = describe(figure.title, { ...settingOf(figure), ...(isHeat ? { policy: this.shown } : {}) }, {
      hidden: isHeat ? [] : this.names().filter(name => !this.isShown(name)),
      intervals: figure.series.some(series => series.half.some(half => half !== null)) ? marks : '',
      footnotes: missesOutages ? [...footnotes, 'the samples include the warm-up, and miss any outage between two of them'] : footnotes,
      ofFirstSeed: figure.ofFirstSeed
    });
    return { ...description, caption: figure.caption + (figure.kind === 'lines' ? axisRemarks(figure, this.fitted().ruler) : '') };
  }

  names() {
    return this.figure.series.map(series => series.name);
  }

  /** A heat map shows one policy at a time, at first the leader of the best setting. */
  policyChoice(more) {
    this.shown = address.pick('policy.' + this.id, this.names(), layerOf(this.figure, data.ranked.leader).name);
    return select('Policy ', this.names().map(name => ({ value: name, text: name })), this.shown, name => {
      address.set('policy.' + this.id, name);
      this.show(this.figure, ...more);
      this.pick.lastChild.querySelector('select').focus({ preventScroll: true });
    });
  }

  isShown(name) {
    return !address.all('hide.' + this.id).includes(name);
  }

  setShown(name, shown) {
    address.mark('hide.' + this.id, name, !shown);
    this.switches.querySelectorAll('input')[this.names().indexOf(name)].checked = shown;
    this.refresh();
  }

  /** Returns the figure with axes that the series which are not hidden fill. */
  fitted() {
    const { figure } = this, shown = this.visible().series;
    if (!figure.ruler || figure.distribution || shown.length === figure.series.length) return figure;
    const points = figure.kind === 'points' ? shown.map(({ at, half }) => [at[1], half[1]]) : fittedPoints(shown, figure.axisWarmup ?? null);
    return points.length ? { ...withoutPlaces(figure, shown), ruler: rulerFor(points, figure.yLabel), shown } : figure;
  }

  option() {
    const build = { lines: linesOption, bars: barsOption, heat: heatOption, points: tradeOffOption }[this.figure.kind];
    const option = build(this.fitted(), this.plot.clientWidth, this.plot.clientHeight, this.shown);
    if (option.legend) option.legend.selected = Object.fromEntries(this.names().map(name => [name, this.isShown(name)]));
    return option;
  }

  /** Draws the figure to the room that it has; it has none in a folded section. */
  draw() {
    const { figure } = this;
    this.isStale = Slot.all.length > MAX_CHARTS_AT_ONCE && !this.isNear && !root.dataset.printing;
    if (this.isStale || !figure || !this.plot.clientWidth) return;
    this.plot.style.setProperty('--more', (figure.kind === 'heat' ? heatExtra : extra)(figure, this.plot.clientWidth) + 'px');
    if (!this.chart) {
      this.chart = echarts.init(this.plot, null, { renderer: 'svg' });
      this.chart.on('legendselectchanged', ({ name, selected }) => this.setShown(name, selected[name]));
    } else if (this.chart.getWidth() !== this.plot.clientWidth || this.chart.getHeight() !== this.plot.clientHeight) {
      this.chart.resize();
    }
    this.chart.setOption(this.option(), true);
    this.chart.getZr().flush();
  }

  fillTable() {
    const wanted = this.details.open && this.figure;
    this.table.replaceChildren(...(wanted ? [tableElement(tableOf(this.visible()))] : []));
    if (wanted) markWideTables();
  }
}

/** Returns what a reader must know of the y axis of some curves. */
function axisRemarks({ series, distribution }, [from, to]) {
  const isCut = !distribution && series.some(({ y, half }) => y.some((mean, i) => mean + half[i] > to * 1.001));
  return (from > 0 ? ' The y axis does not start at 0.' : '') + (isCut ? ` Values above ${text(to)} are cut off.` : '');
}

/** Returns whether each series is a single point above its own name. */
const isByName = ({ series, categories }) => series.every(({ name, x }) => x.length === 1 && categories[x[0]] === name);

/** Returns a figure in which the hidden series have no place and no name on the axis. They stay in the legend. */
function withoutPlaces(figure, shown) {
  if (figure.kind !== 'lines' || !isByName(figure)) return figure;
  const categories = figure.categories.filter(name => shown.some(series => series.name === name));
  return { ...figure, categories, series: figure.series.map(series => ({ ...series, x: [categories.indexOf(series.name)] })) };
}

/** The numbers of a figure as rows of cells for people, header first. */
function tableOf(figure) {
  if (figure.kind === 'heat') {
    return [['policy', figure.xLabel, figure.yLabel, figure.label]].concat(figure.series.flatMap(series => series.x.map((x, i) =>
      [series.name, figure.columns[x], figure.rows[series.y[i]], withHalf(series.z[i], series.half[i]) + inBrackets(series.remarks?.[i])])));
  }
  if (figure.kind === 'bars') {
    return [[figure.yLabel, ...figure.categories]].concat(figure.series.map(series => [series.name, ...series.y.map(y => text(y))]));
  }
  if (figure.kind === 'points') {
    return [['name', figure.xLabel, figure.yLabel]].concat(figure.series.map(({ name, at, half, remark }) =>
      [name + inBrackets(remark), ...at.map((mean, i) => withHalf(mean, half[i]))]));
  }
  if (isByName(figure)) {
    return [[figure.xLabel, figure.yLabel], ...figure.series.map(({ name, y, half, remarks }) => [name, withHalf(y[0], half[0]) + inBrackets(remarks?.[0])])];
  }
  const byLevel = figure.distribution;
  const keys = [...new Set(figure.series.flatMap(series => byLevel ? series.y : series.x))].sort((a, b) => a - b);
  const head = [byLevel ? `${figure.xLabel}, by ${figure.yLabel}` : `${figure.yLabel}, by ${figure.xLabel}`, ...figure.series.map(series => series.name)];
  return [head].concat(keys.map(key => [figure.categories[key] || text(key), ...figure.series.map(series => {
    const i = (byLevel ? series.y : series.x).indexOf(key);
    return i < 0 ? '–' : byLevel ? text(series.x[i]) : withHalf(series.y[i], series.half[i]) + inBrackets(series.remarks?.[i]);
  })]));
}

/** The numbers of a figure for programs: a row for each point, with the mean and half its interval in cells of their own. */
function numbersOf(figure) {
  const remark = cell => figure.series.some(series => series.remarks) ? [cell ?? ''] : [];
  const rows = cells => figure.series.flatMap(series => series.y.map((y, i) => [series.name, ...cells(series, i), ...remark(series.remarks?.[i])]));
  if (figure.kind === 'heat') {
    return [['policy', figure.xLabel, figure.yLabel, ...withIntervalHeading(figure.label), ...remark('remark')],
      ...rows(({ x, y, z, half }, i) => [figure.columns[x[i]], figure.rows[y[i]], z[i], half[i]])];
  }
  if (figure.kind === 'bars') {
    return [['part', 'bar', figure.yLabel], ...rows(({ y }, i) => [figure.categories[i], y[i]])];
  }
  if (figure.kind === 'points') {
    return [['name', ...[figure.xLabel, figure.yLabel].flatMap(withIntervalHeading), 'remark'],
      ...figure.series.map(({ name, at, half, remark }) => [name, at[0], half[0], at[1], half[1], remark])];
  }
  if (isByName(figure)) {
    return [[figure.xLabel, ...withIntervalHeading(figure.yLabel), ...remark('remark')], ...rows(({ y, half }, i) => [y[i], half[i]])];
  }
  return [['name', figure.xLabel, ...withIntervalHeading(figure.yLabel), ...remark('remark')],
    ...rows(({ x, y, half }, i) => [figure.categories[x[i]] ?? x[i], y[i], half[i]])];
}
