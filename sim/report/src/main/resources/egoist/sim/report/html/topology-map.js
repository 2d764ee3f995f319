/* The picture of the overlay, and the part of it that the reader has zoomed into. */
/* global address, byId, clamp, color, data, echarts, make, peerTip, policyOf, root, tipStyle */
/* exported TopologyMap */

const FINGER_PIXELS = 16, MAX_NAMED_PEERS = 100;
/** A tooltip would hide most of a narrower map. The table below the map lists the same links. */
const MIN_TOOLTIP_MAP_PIXELS = 700;

/** Land as rings of points; steps of a fifth of a degree. */
function landRings() {
  return data.land.map(steps => {
    const ring = [];
    for (let i = 0, x = 0, y = 0; i < steps.length; i += 2) ring.push([(x += steps[i]) / 5, (y += steps[i + 1]) / 5]);
    return ring;
  });
}

class TopologyMap {
  /** @param topology says what to draw, and learns which peer the reader has picked */
  constructor(topology) {
    this.topology = topology;
    this.element = byId('map');
    this.rings = landRings();
    this.hovered = null;
    const asked = address.all('zoom').map(Number);
    /** The start and the end of the visible part of each axis, in per cent. */
    this.ranges = asked.length === 4 && asked.every(end => end >= 0 && end <= 100) ? [asked.slice(0, 2), asked.slice(2)] : [[0, 100], [0, 100]];
    // ECharts cancels every wheel and touch event that reaches it, which would keep the page from scrolling.
    const keepForPage = (type, isForPage) => this.element.addEventListener(type, event => {
      if (isForPage(event)) event.stopPropagation();
    }, { capture: true, passive: true });
    keepForPage('wheel', event => !event.ctrlKey);
    keepForPage('mousewheel', event => !event.ctrlKey);
    keepForPage('touchmove', event => event.touches.length < 2);
    this.element.addEventListener('pointerdown', event => { this.pressed = event; });
    this.element.addEventListener('click', event => this.pickNearest(event));
  }

  /** A finger cannot hit a dot, so a click picks the nearest peer. The end of a drag is no click. */
  pickNearest({ clientX, clientY }) {
    const { x, y } = this.topology.world, box = this.element.getBoundingClientRect();
    const distanceTo = ([left, top]) => Math.hypot(left - clientX, top - clientY);
    const distances = x.map((across, peer) => {
      const [left, top] = this.chart.convertToPixel('grid', [across, y[peer]]);
      return distanceTo([box.left + left, box.top + top]);
    });
    const nearest = Math.min(...distances), dragged = distanceTo([this.pressed.clientX, this.pressed.clientY]) > FINGER_PIXELS / 2;
    // Of several peers in one place, the last is drawn on top.
    if (nearest <= FINGER_PIXELS && !dragged) this.topology.toggle(distances.lastIndexOf(nearest));
  }

  buttons() {
    const button = (sign, label, factor, ...steps) =>
      make('button', { type: 'button', 'aria-label': label, title: label, onclick: () => this.move(factor, steps) }, sign);
    return [button('+', 'Zoom in', 0.5, 0, 0), button('−', 'Zoom out', 2, 0, 0), button('←', 'Move left', 1, -1, 0), button('→', 'Move right', 1, 1, 0),
      button('↑', 'Move up', 1, 0, 1), button('↓', 'Move down', 1, 0, -1), button('Whole map', 'Whole map', 100, 0, 0)];
  }

  /** Widens the visible part by a factor, and moves it along each axis by steps of a quarter of its size. */
  move(factor, steps) {
    this.setRanges(this.ranges.map(([start, end], i) => {
      const half = clamp(factor * (end - start), 1, 100) / 2, middle = clamp((start + end + steps[i] * half) / 2, half, 100 - half);
      return [middle - half, middle + half];
    }));
    this.draw();
  }

  setRanges(ranges) {
    this.ranges = ranges;
    address.set('zoom', ranges.some(([start, end]) => end - start < 100) ? ranges.flat().map(end => end.toFixed(2)) : null);
  }

  draw() {
    const { run, world } = this.topology;
    if (!run || !this.element.clientWidth) return;
    this.element.style.height = clamp(Math.round(this.element.clientWidth * (world.kind === 'geo' ? 0.5 : 0.8)), 260, 640) + 'px';
    const renderer = root.dataset.printing ? 'svg' : 'canvas';
    if (this.renderer !== renderer) this.start(renderer);
    this.hovered = null;
    this.chart.resize();
    // Replacing the whole option would destroy the tooltip, which ECharts may be about to refresh.
    this.chart.setOption(this.option(), { replaceMerge: 'series' });
    this.chart.getZr().flush();
  }

  start(renderer) {
    this.chart?.dispose();
    this.renderer = renderer;
    this.chart = echarts.init(this.element, null, { renderer });
    const peers = { seriesId: 'peers' };
    this.chart.on('mouseover', peers, ({ dataIndex }) => this.hover(dataIndex));
    this.chart.on('mouseout', peers, () => this.hover(null));
    this.chart.on('datazoom', () => this.setRanges(this.chart.getOption().dataZoom.map(({ start, end }) => [start, end])));
  }

  hover(peer) {
    this.hovered = peer;
    this.chart.setOption({ series: [{ id: 'focus', data: this.focus() }] });
  }

  /** Lines from the peers that are looked at. */
  focus() {
    const peers = new Set([this.topology.followed, this.hovered]);
    return this.lines([...peers].flatMap(peer => this.topology.links.of(peer)).filter(link => link.state !== 'dropped'));
  }

  lines(links) {
    const { x, y } = this.topology.world;
    return links.map(({ from, to }) => ({ coords: [[x[from], y[from]], [x[to], y[to]]] }));
  }

  option() {
    const { run, world } = this.topology, many = run.n > 400, dense = many && this.topology.share() === 1;
    const [left, right, bottom, top] = this.frame();
    const lines = (state, style, z) => ({
      id: state, type: 'lines', coordinateSystem: 'cartesian2d', z, silent: true, polyline: false, large: many, largeThreshold: 2000,
      data: this.lines(this.topology.drawn(state)), lineStyle: { curveness: 0.12, ...style }
    });
    const listed = (state, style) => ({
      id: 'listed-' + state, type: 'lines', coordinateSystem: 'cartesian2d', z: 7, silent: true, lineStyle: { width: 3, opacity: 1, curveness: 0.12, ...style },
      data: this.topology.listed(state).map(link => ({ ...this.lines([link])[0], name: String(link.step) })),
      label: { show: true, position: 'middle', formatter: '{b}', fontWeight: 'bold', color: color('--ink'), textBorderColor: color('--paper'), textBorderWidth: 3 }
    });
    // New and kept links are equally wide, so that their ink has their true share too.
    const width = dense ? 0.5 : 1.1;
    return {
      animation: false, backgroundColor: color('--paper'), grid: { left: 0, right: 0, top: 0, bottom: 0 },
      xAxis: { show: false, min: left, max: right }, yAxis: { show: false, min: bottom, max: top },
      dataZoom: this.ranges.map(([start, end], i) => ({ type: 'inside', [i ? 'yAxisIndex' : 'xAxisIndex']: 0, filterMode: 'none', start, end })),
      tooltip: { show: this.element.clientWidth >= MIN_TOOLTIP_MAP_PIXELS && !matchMedia('(hover: none)').matches,
        trigger: 'item', formatter: point => peerTip(this.topology, point.dataIndex), ...tipStyle() },
      series: [
        ...(world.kind === 'geo' ? [this.land()] : []),
        lines('kept', { color: color('--link'), width, opacity: dense ? 0.35 : 0.7 }, 2),
        lines('dropped', { color: color('--quiet'), width, opacity: 0.6, type: 'dashed' }, 3),
        lines('new', { color: policyOf(run.policy).color, width, opacity: dense ? 0.5 : 0.9 }, 4),
        listed('dropped', { color: color('--quiet'), type: 'dashed' }), listed('new', { color: policyOf(run.policy).color }),
        { id: 'focus', type: 'lines', coordinateSystem: 'cartesian2d', z: 5, silent: true, data: this.focus(), symbol: ['none', 'arrow'],
          symbolSize: 9, lineStyle: { color: color('--accent'), width: 3, opacity: 1, curveness: 0.12 } },
        { id: 'peers', type: 'scatter', z: 6, data: this.dots(many) },
        this.names()
      ].map(series => ({ ...series, progressive: 0 })) // what is drawn in steps would be missing on paper and in a saved image
    };
  }

  /** Returns the series that names the places around listed changes. Where names overlap, the ends of the listed links win. */
  names() {
    const { run, world } = this.topology, ends = new Set(run.steps.flat());
    const others = ends.size && run.n <= MAX_NAMED_PEERS ? world.names.keys() : [];
    return {
      id: 'names', type: 'scatter', z: 8, silent: true, itemStyle: { color: 'transparent', opacity: 1 },
      labelLayout: ({ labelRect: { x, width } }) => ({ hideOverlap: true, dx: clamp(x, 0, this.element.clientWidth - width) - x }),
      label: { show: true, position: 'top', formatter: '{b}', color: color('--ink'), textBorderColor: color('--paper'), textBorderWidth: 3 },
      // ECharts keeps the label of the larger symbol.
      data: [...new Set([...ends, ...others])].map(peer => ({
        name: world.names[peer] || String(peer), value: [world.x[peer], world.y[peer]], symbolSize: ends.has(peer) ? 8 : 6,
        label: { fontWeight: ends.has(peer) ? 'bold' : 'normal' }
      }))
    };
  }

  /** Returns the legend of a saved image, with the tag and the attributes of an SVG element for each meaning. */
  key() {
    const { run, followed } = this.topology, fresh = policyOf(run.policy).color;
    const line = (stroke, meaning, more) => ['path', { d: 'M-11 0H11', stroke, 'stroke-width': 2, ...more }, meaning];
    const dot = (fill, meaning) => ['circle', { r: 4.5, fill }, meaning];
    const lines = {
      kept: line(color('--link'), 'kept link'), new: line(fresh, 'new link'), dropped: line(color('--quiet'), 'dropped link', { 'stroke-dasharray': '4 2' })
    };
    return [...this.topology.states().map(state => lines[state]), ...(followed === null ? [] : [line(color('--accent'), 'link of peer ' + followed)]),
      dot(fresh, 'peer with a new link of its own'), dot(color('--ink'), 'other peer'), dot(color('--shore'), 'peer without links, such as an offline one')];
  }

  dots(many) {
    const { run, world, links, followed } = this.topology;
    const opening = new Set(links.inState('new').map(link => link.from));
    const linked = new Set(links.inState('kept', 'new').flatMap(link => [link.from, link.to]));
    const fresh = policyOf(run.policy).color, [ink, faint, paper] = ['--ink', '--shore', '--paper'].map(color);
    return world.x.map((x, peer) => ({
      value: [x, world.y[peer]], symbolSize: peer === followed ? 15 : (many ? 3.5 : 9) * (linked.has(peer) ? 1 : 0.6),
      itemStyle: { color: opening.has(peer) ? fresh : linked.has(peer) ? ink : faint, borderColor: paper, borderWidth: many ? 0 : 1 }
    }));
  }

  /** The part of the world that has peers, its sides in the proportion of the map on the page. */
  frame() {
    const ratio = this.element.clientWidth / Math.max(1, this.element.clientHeight);
    const span = values => [Math.min(...values), Math.max(...values)];
    let [left, right] = span(this.topology.world.x), [bottom, top] = span(this.topology.world.y);
    const room = 0.06 * Math.max(right - left, top - bottom, 1e-9);
    [left, right, bottom, top] = [left - room, right + room, bottom - room, top + room];
    const missing = (top - bottom) * ratio - (right - left);
    if (missing > 0) [left, right] = [left - missing / 2, right + missing / 2];
    else [bottom, top] = [bottom + missing / ratio / 2, top - missing / ratio / 2];
    return [left, right, bottom, top];
  }

  land() {
    return {
      id: 'land', type: 'custom', silent: true, clip: true, z: 1, data: this.rings.map((ring, i) => i), tooltip: { show: false },
      renderItem: (params, api) => ({
        type: 'polygon', shape: { points: this.rings[params.dataIndex].map(point => api.coord(point)) },
        style: { fill: color('--land'), stroke: color('--shore'), lineWidth: 0.7 }
      })
    };
  }
}
