/* The tables on the first screen that compare the groups of peers, and the modes. */
/* global byId, clamp, csvButton, data, describe, even, inBrackets, make, scrollBox, shownValue, toolRow, withIntervalHeading */
/* exported showSideBySide */

/** Returns the parts of a key such as groups.few.share, which may wrap only after its dots. */
const breakable = key => key.split(/(?<=\.)/).flatMap(part => [part, make('wbr', {})]);

function sideBySideFigure({ id, title, caption, columns, ratios, rows }) {
  const names = Object.keys(rows[0].at), varied = names.filter(name => rows.some(row => row.at[name] !== rows[0].at[name]));
  const shared = names.filter(name => !varied.includes(name)).map(name => [name, rows[0].at[name]]);
  const description = describe(title, Object.fromEntries(shared), { intervals: 'values after ±' }), headings = [...columns, ...ratios];
  const greatest = Math.max(...rows.flatMap(row => row.cells.slice(0, columns.length).map(({ mean }) => Math.abs(mean))));
  const cell = ({ mean, half, remark }, i) => {
    const isRatio = i >= columns.length, decimals = isRatio ? 3 : clamp(3 - Math.floor(Math.log10(greatest)), 0, 4);
    return make('td', { class: isRatio ? 'ratio' : '' }, even(mean, decimals) + (half ? ' ±\u00a0' + even(half, decimals, mean) : '') + inBrackets(remark));
  };
  const table = make('table', {},
    make('thead', {}, make('tr', {}, ...varied.map(name => make('th', { scope: 'col', class: 'text' }, ...breakable(name))),
      ...headings.map(heading => make('th', { scope: 'col' }, heading)))),
    make('tbody', {}, ...rows.map(row => make('tr', {},
      ...varied.map(name => make('th', { scope: 'row', class: 'text' }, shownValue(name, row.at[name]))), ...row.cells.map(cell)))));
  const numbers = () => [[...varied, ...headings.flatMap(withIntervalHeading), 'remarks', 'result'], ...rows.map(({ at, cells }) => [
    ...varied.map(name => at[name]), ...cells.flatMap(({ mean, half }) => [mean, half]),
    cells.flatMap(({ remark }, i) => remark ? headings[i] + ': ' + remark : []).join('; '), title])];
  return make('figure', { id: 'compared-' + id },
    make('figcaption', {}, make('h2', {}, description.title), make('p', {}, caption + ' ' + description.basis)),
    scrollBox(description.title, table), make('p', { class: 'footnote' }, description.footnotes), toolRow(csvButton(() => description, numbers)));
}

function showSideBySide() {
  const { tables, first } = data.sideBySide, section = byId('side-by-side');
  section.hidden = !tables.length;
  section.append(...tables.map(sideBySideFigure));
  if (!first) byId('answer').after(section);
}
