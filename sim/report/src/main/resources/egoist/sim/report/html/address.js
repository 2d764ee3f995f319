/* The reader's choices, kept after the # of the page's address, so that a reload or a shared link shows the same view. */
/* global make, markWideTables */
/* exported address, folded */

const address = {
  values: new URLSearchParams(location.hash.slice(1)),

  get(name) {
    return this.values.get(name);
  },

  all(name) {
    return this.values.getAll(name);
  },

  /** Returns the allowed value that the address names, or else the usual one. A link may be older than the results. */
  pick(name, allowed, usual) {
    return allowed.find(value => String(value) === this.get(name)) ?? usual;
  },

  /** Stores a value or a list of values; null removes the choice. */
  set(name, value) {
    this.values.delete(name);
    [value ?? []].flat().forEach(each => this.values.append(name, each));
    // Browsers refuse to change the address as often as a slider moves.
    clearTimeout(this.writing);
    this.writing = setTimeout(() => history.replaceState(null, '', '#' + this.values), 100);
  },

  /** Adds a value to a list, or removes it. */
  mark(name, value, present) {
    this.set(name, [...this.all(name).filter(other => other !== value), ...(present ? [value] : [])]);
  }
};

// Only the reader causes this event, by opening another link to the same page.
addEventListener('hashchange', () => location.reload());

/** Returns a folded section that stays open after a reload. */
function folded(id, title, ...children) {
  const details = make('details', { open: address.all('open').includes(id) }, make('summary', {}, title), ...children);
  details.addEventListener('toggle', () => {
    address.mark('open', id, details.open);
    markWideTables();
  });
  return details;
}
