"use strict";
/* global Choices, Dom */
/* The tables of all members and all links, which sort by a click on a heading. The page's address holds their order. */
window.SortedTable = (id, usualOrder) => {
  const { make } = Dom;
  const box = document.getElementById(id), table = box.querySelector("table");
  const names = new Intl.Collator("en", { numeric: true });
  let columns = [], rows = [];

  /** Returns the column that sorts the table. A minus before its key in the address means descending. */
  function order() {
    const find = text => ({ column: columns.find(one => one.key === text.replace(/^-/, "")), sign: text.startsWith("-") ? -1 : 1 });
    const chosen = find(Choices.get(id + "-order") ?? "");
    return chosen.column ? chosen : find(usualOrder());
  }

  /** Unknown values come last in both directions. */
  function compare(a, b, sign) {
    if (a === undefined || b === undefined) return (a === undefined) - (b === undefined);
    return sign * (typeof a === "string" ? names.compare(a, b) : a - b);
  }

  function draw() {
    if (!box.open || columns.length === 0) return;
    const { column, sign } = order();
    const look = one => one.number ? { class: "number" } : {};
    const headings = columns.map(one => make("th",
      { scope: "col", ...look(one), ...one === column && { "aria-sort": sign > 0 ? "ascending" : "descending" } },
      make("button", { type: "button", "data-column": one.key }, one.heading)));
    const sorted = [...rows].sort((a, b) => compare(column.value(a), column.value(b), sign) || compare(columns[0].value(a), columns[0].value(b), 1));
    Dom.update(table, make("thead", {}, make("tr", {}, ...headings)), make("tbody", {}, ...sorted.map(row =>
      make("tr", { "data-key": row.key }, ...columns.map(one => make("td", look(one), (one.cell ?? one.value)(row) ?? "–"))))));
  }

  table.addEventListener("click", event => {
    const clicked = columns.find(one => one.key === event.target.dataset.column);
    if (!clicked) return;
    const { column, sign } = order();
    Choices.set(id + "-order", ((clicked === column ? sign > 0 : clicked.number) ? "-" : "") + clicked.key);
    draw();
  });
  function followAddress() {
    box.open = Choices.get(id) === "open";
    draw();
  }

  followAddress();
  addEventListener("hashchange", followAddress);
  box.addEventListener("toggle", () => {
    Choices.set(id, box.open && "open");
    draw();
  });

  /**
   * Shows rows, each of which has a key. A column has a key, a heading and a function that gives a row's value. It may
   * have another that gives the cell's content, and be marked as a number.
   */
  return (newColumns, newRows) => {
    [columns, rows] = [newColumns, newRows];
    Dom.update(box.querySelector(".count"), rows.length);
    draw();
  };
};
