'use strict';
/* What everything else uses: the data, small makers of elements, numbers as text, colours of the paper. */
/* exported byId, checkbox, clamp, color, data, even, isIn, make, policyOf, ranked, root, rowsOf, select, svgElement, swatch, symbolOf, text, unitOf,
   wider, withHalf */
const data = JSON.parse(document.getElementById('data').textContent);
const root = document.documentElement;
const byId = id => document.getElementById(id);

/** An element with attributes and children; texts become text nodes, so no name in the data is ever read as markup. */
function make(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes || {})) {
    if (name === 'class') element.className = value;
    else if (name.startsWith('on')) element.addEventListener(name.slice(2), value);
    else if (value !== false && value !== null) element.setAttribute(name, value === true ? '' : value);
  }
  element.append(...children);
  return element;
}

/** Whether a number is too small or too large to write out. The limits are those of NumberStyle.java. */
const needsExponent = value => value !== 0 && (Math.abs(value) < 1e-6 || Math.abs(value) >= 1e9);

/** A number with so many significant digits as people want; a dash where it does not apply. */
function text(value, digits = 4) {
  if (value === null || value === undefined || Number.isNaN(value)) return '–';
  if (value === 0) return '0';
  if (needsExponent(value)) return value.toExponential(digits - 1);
  const size = Math.floor(Math.log10(Math.abs(value)));
  return value.toLocaleString('en-US', {
    minimumFractionDigits: 0, maximumFractionDigits: Math.max(0, Math.min(9, digits - 1 - size)), useGrouping: Math.abs(value) >= 1e4
  });
}

/** Mean and half width of its interval, both to the decimals the half width deserves. */
function withHalf(mean, half) {
  if (mean === null || mean === undefined) return '–';
  // The page has six digits of each mean, so a narrower interval cannot be shown.
  if (!half || half < 5e-6 * Math.abs(mean)) return text(mean);
  if (needsExponent(mean || half)) return text(mean) + '\u00a0±\u00a0' + text(half, 2);
  const decimals = Math.max(0, Math.min(1 - Math.floor(Math.log10(half)), 5 - Math.floor(Math.log10(Math.abs(mean)))));
  const format = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  return mean.toLocaleString('en-US', format) + '\u00a0±\u00a0' + half.toLocaleString('en-US', format);
}

/** A mean, or half its interval, with the decimals that Java chose for its column, unless these would hide the mean. */
function even(value, decimals, mean = value) {
  if (value === null || value === undefined) return '–';
  if (mean && (needsExponent(mean) || Math.abs(mean) < 10 ** -decimals)) return text(value, needsExponent(mean) ? 4 : 2);
  return value.toLocaleString('en-US', { minimumFractionDigits: decimals, maximumFractionDigits: decimals, useGrouping: Math.abs(value) >= 1e4 });
}

const policyOf = name => data.policies.find(policy => policy.name === name) || { name, color: '#808890', dash: [], width: 2, marker: '' };
const symbolOf = policy => policy.marker ? 'path://' + policy.marker : 'circle';

function svgElement(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
}

/** The look of a policy as in every figure: its colour, dash and marker. */
function swatch(policy) {
  return svgElement('svg', { class: 'swatch', viewBox: '-19 -7 38 14', 'aria-hidden': 'true' },
    svgElement('path', { d: 'M-19 0H19', stroke: policy.color, 'stroke-width': policy.width, 'stroke-dasharray': policy.dash.join(' ') }),
    policy.marker ? svgElement('path', { d: policy.marker, transform: 'scale(4.6)', fill: policy.color }) : svgElement('circle', { r: 4.6, fill: policy.color }));
}
const color = name => getComputedStyle(root).getPropertyValue(name).trim();
const unitOf = metric => ({ delay: 'ms', bandwidth: 'Mbit/s' }[metric] || '');
const clamp = (value, min, max) => Math.max(min, Math.min(max, value));
const wider = metric => metric === 'bandwidth';

/** A labelled select that tells what was chosen. */
function select(label, options, chosen, changed) {
  const box = make('select', { 'aria-label': label, onchange: () => changed(options[box.selectedIndex].value) },
    ...options.map(option => make('option', { selected: option.value === chosen }, option.text)));
  return make('label', {}, label, box);
}

function checkbox(checked, changed, ...label) {
  return make('label', {}, make('input', { type: 'checkbox', checked, onchange: event => changed(event.target.checked) }), ...label);
}

/** Whether a row of the data has all the values of a setting. */
const isIn = (setting, row) => Object.entries(setting).every(([key, value]) => row[key] === value);
const rowsOf = setting => data.summary.filter(row => isIn(setting, row));

/** The rows of a setting, starting with the ranking's leader. */
const ranked = setting => rowsOf(setting).sort((a, b) => b.leads - a.leads);
