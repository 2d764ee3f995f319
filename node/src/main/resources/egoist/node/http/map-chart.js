"use strict";
/* The chart of the overlay's mean path cost over time, with marks for deployments and crashes. */
/* global Dom */
window.CostChart = (() => {
  const MIN_SPAN_MS = 60000;
  const MARGIN = { left: 44, right: 12, top: 20, bottom: 22 };
  const UNITS = { "us": "ms", "kbit/s": "Mbit/s" };
  const element = id => document.getElementById(id);

  function shape(name, attributes, parent, text = "") {
    const made = document.createElementNS("http://www.w3.org/2000/svg", name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    made.textContent = text;
    return parent.appendChild(made);
  }

  const clock = at => new Date(at).toLocaleTimeString([], { hourCycle: "h23" });
  const describe = mark => mark.kind === "deployment" ? "deployed " + mark.text : mark.text + " stopped answering";

  /** Round values around the costs. They span at least a tenth of the highest, so that noise does not look like a change. */
  function ticks(costs) {
    const high = Math.max(...costs), low = Math.min(...costs, 0.9 * high);
    const rough = Math.max(high - low, 3) / 3, power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5, 10].map(factor => factor * power).find(one => one >= rough);
    const first = Math.floor(low / step), count = Math.max(2, Math.ceil(high / step) - first + 1);
    return Array.from({ length: count }, (_, index) => (first + index) * step);
  }

  /** How many members have switched to the deployment of a mark, unless all have and their links have settled. */
  function progress(now, mark) {
    if (!mark) return "";
    if (now.at < mark.at) return "; a deployment has begun";
    const { switched, running, waiting, settled } = now.deployment;
    return settled && switched === running ? "" : `; ${switched} of ${running} members have switched`
      + (switched === running ? ", and their links are settling" : waiting === 0 ? ", and the others keep their settings" : "");
  }

  /** The effect of a deployment, which is final once the new links have settled. It is empty until all members have switched. */
  function verdict(now, mark, text) {
    if (!mark?.costBefore || now.at < mark.at) return "";
    const before = mark.costBefore, { costAfter, sameMembers } = now.deployment;
    if (costAfter === undefined) return sameMembers ? "" : "; the last deployment cannot be judged, because members came or went";
    const change = 100 * (costAfter - before) / before;
    const effect = `changed it from ${text(before)} to ${text(costAfter)} (${change < 0 ? "−" : "+"}${Math.abs(change).toFixed(1)} %)`;
    if (now.deployment.final) return `; the last deployment ${effect}`;
    return sameMembers ? `; the last deployment has ${effect} so far` : `; the last deployment had ${effect} when members came or went`;
  }

  /** The latest cost, and the effect of the latest deployment. */
  function summary({ unit, samples, marks }) {
    const text = cost => `${(cost / 1000).toFixed(1)} ${UNITS[unit] ?? ""}`.trim();
    const now = samples.at(-1);
    if (!now) return "not measured yet";
    if (now.meanCost === undefined) return now.missingPaths === undefined ? "unknown, because members use different metrics" : "no paths yet";
    const mark = marks.findLast(one => one.kind === "deployment");
    return text(now.meanCost) + (now.missingPaths > 0 ? `; missing paths: ${now.missingPaths}` : "") + verdict(now, mark, text) + progress(now, mark);
  }

  /** Draws marks of one kind, with their labels at the height y. */
  function drawMarks(svg, marks, x, y, width, bottom) {
    let taken = Infinity; // labels that would overlap give way to the later one; all remain as tooltips
    for (const mark of [...marks].reverse()) {
      const group = shape("g", { class: "mark " + mark.kind }, svg), at = x(mark.at);
      shape("title", {}, group, `${clock(mark.at)} ${describe(mark)}`);
      shape("line", { x1: at, x2: at, y1: MARGIN.top - 4, y2: bottom }, group);
      shape("rect", { x: at - 5, width: 10, y: 0, height: bottom }, group);
      const together = marks.filter(other => Math.abs(x(other.at) - at) < 20).map(other => other.text);
      const text = mark.kind === "deployment" ? mark.text : (together.length > 3 ? together.length + " members" : together.join(", ")) + " failed";
      const label = shape("text", { y }, group, text);
      const half = label.getComputedTextLength() / 2 + 4, middle = Math.max(half, Math.min(width - half, at));
      label.setAttribute("x", middle);
      if (middle + half > taken) label.remove();
      else taken = middle - half;
    }
  }

  function show(history) {
    const svg = element("chart"), width = svg.clientWidth, bottom = svg.clientHeight - MARGIN.bottom;
    const samples = history.samples.filter(sample => sample.meanCost !== undefined);
    Dom.fill("chartUnit", history.unit === "us" ? "in ms, one way" : UNITS[history.unit] ? "in " + UNITS[history.unit] : "");
    Dom.fill("chartNow", summary(history));
    svg.replaceChildren();
    if (samples.length === 0) return;
    const start = samples[0].at, marks = history.marks.filter(mark => mark.at >= start);
    const end = Math.max(start + MIN_SPAN_MS, history.samples.at(-1).at, ...marks.map(mark => mark.at));
    const levels = ticks(samples.map(sample => sample.meanCost));
    const x = at => MARGIN.left + (at - start) / (end - start) * (width - MARGIN.left - MARGIN.right);
    const y = cost => bottom - (cost - levels[0]) / (levels.at(-1) - levels[0]) * (bottom - MARGIN.top);
    for (const level of levels) {
      shape("line", { x1: x(start), x2: x(end), y1: y(level), y2: y(level), class: "grid" }, svg);
      shape("text", { x: MARGIN.left - 6, y: y(level) + 4, class: "axis end" }, svg, String(level / 1000));
    }
    for (const [at, side] of [[start, "start"], [(start + end) / 2, ""], [end, "end"]]) {
      shape("text", { x: x(at), y: bottom + 16, class: "axis " + side }, svg, clock(at));
    }
    // Each kind has its own row of labels. A crash comes last, so that its dashes show even on a deployment's line.
    drawMarks(svg, marks.filter(mark => mark.kind === "deployment"), x, MARGIN.top - 8, width, bottom);
    drawMarks(svg, marks.filter(mark => mark.kind === "crash"), x, bottom - 6, width, bottom);
    const joins = index => index > 0 && !samples[index].afterGap
      && history.samples[history.samples.indexOf(samples[index]) - 1] === samples[index - 1];
    const steps = samples.map((sample, index) => `${joins(index) ? "L" : "M"}${x(sample.at).toFixed(1)},${y(sample.meanCost).toFixed(1)}h0`);
    shape("path", { d: steps.join(""), class: "series" }, svg);
    for (const sample of samples.filter(one => one.missingPaths > 0)) {
      shape("circle", { cx: x(sample.at), cy: y(sample.meanCost), r: 3, class: "partial" }, svg);
    }
    svg.setAttribute("aria-label", ["Mean path cost over time", ...marks.slice(-10).map(mark => `${clock(mark.at)} ${describe(mark)}`)].join("; "));
  }

  return { show };
})();
