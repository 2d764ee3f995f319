/* The buttons that save files, such as the numbers of a table as CSV. */
/* global byId, data, describe, make, settingOf */
/* exported csvButton, downloadButton, offerNumbers, toolRow */

const MAX_NAME_LETTERS = 120;

/** Quotes a cell. Like SpreadsheetText.java, it puts an apostrophe before text that a spreadsheet would run as a formula. */
function csvCell(value) {
  const cell = String(value ?? '');
  const isFormula = /^'*[-=+@\t\r]./s.test(cell) && !/^[-+](\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(cell);
  const safe = isFormula ? "'" + cell : cell;
  return /[",\r\n]/.test(safe) ? '"' + safe.replaceAll('"', '""') + '"' : safe;
}

/** Returns a file name without its extension. It ends with a hash of the title, because it drops the title's signs and may be cut. */
function fileName({ title }) {
  const words = (data.meta.name + ' ' + title).match(/[\p{L}\p{N}]+/gu).join('-');
  const hash = [...title].reduce((sum, letter) => Math.imul(sum ^ letter.codePointAt(0), 0x01000193), 0x811c9dc5) >>> 0;
  return [...words].slice(0, MAX_NAME_LETTERS).join('') + '-' + hash.toString(36);
}

/** @param description returns that of the chart or table */
function downloadButton(format, description, url) {
  const save = async () => make('a', { download: fileName(description()) + '.' + format, href: await url() }).click();
  return make('button', { type: 'button', 'data-format': format, onclick: save }, 'Save ' + format.toUpperCase());
}

/** Returns a table as CSV. Its last columns are those of its description that it lacks. */
function csvText([head, ...rows], { columns = {} }) {
  const more = Object.keys(columns).filter(name => !head.includes(name));
  return [[...head, ...more], ...rows.map(row => [...row, ...more.map(name => columns[name])])].map(row => row.map(csvCell).join(',') + '\n').join('');
}

/** @param rows returns the rows of cells, header first */
function csvButton(description, rows) {
  return downloadButton('csv', description, () => URL.createObjectURL(new Blob([csvText(rows(), description())], { type: 'text/csv' })));
}

const toolRow = (...buttons) => make('div', { class: 'row tools' }, ...buttons);

/** Puts the button for the numbers of one of the page's own tables into its row of tools. */
function offerNumbers(table, setting, rows) {
  byId(table + '-tools').replaceChildren(csvButton(() => describe(table, settingOf(setting)), () => rows));
}
