/* What all tables share. */
/* global fitRankings, make */
/* exported inBrackets, markWideTables, scrollBox, tableElement, withIntervalHeading */

/** So much of a row is only the padding of its last cell. */
const CELL_PADDING = 12;

function tableElement([head, ...rows]) {
  return make('table', {}, make('thead', {}, make('tr', {}, ...head.map(cell => make('th', { scope: 'col' }, cell)))),
    make('tbody', {}, ...rows.map(row => make('tr', {}, ...row.map(cell => make('td', {}, cell))))));
}

/** Returns the box in which a table scrolls, also by keyboard. */
const scrollBox = (label, ...children) => make('div', { class: 'scroll', tabindex: '0', role: 'region', 'aria-label': label }, ...children);

/**
 * Gives the tables that are wider than the screen a hint, a fixed first column, and a height at which their scroll bar is in sight. Paper
 * cannot scroll, so there they shrink.
 */
function markWideTables() {
  fitRankings();
  const boxes = [...document.querySelectorAll('.scroll')];
  const excess = box => box.scrollWidth - box.clientWidth;
  boxes.forEach(box => box.style.removeProperty('--fit'));
  // On a phone, a table may fit only because this class wraps its first column.
  boxes.filter(box => excess(box) <= 1).forEach(box => box.classList.remove('far'));
  const fits = boxes.map(box => excess(box) > 1 ? box.clientWidth / box.scrollWidth : 1);
  boxes.forEach((box, i) => {
    box.classList.toggle('far', fits[i] < 1);
    box.style.setProperty('--fit', fits[i]);
  });
  const hints = boxes.map(box => excess(box) > CELL_PADDING ? 'Scroll sideways for more columns →'
    : box.scrollHeight > box.clientHeight + 2 * CELL_PADDING ? 'Scroll down for more rows ↓' : null);
  boxes.forEach((box, i) => hints[i] ? box.setAttribute('data-hint', hints[i]) : box.removeAttribute('data-hint'));
}

/** The two headings of a mean in CSV. */
const withIntervalHeading = name => [name, name + ' ci95'];

const inBrackets = unit => unit ? ' (' + unit + ')' : '';
