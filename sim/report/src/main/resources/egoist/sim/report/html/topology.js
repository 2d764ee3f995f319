/* The section on the overlay: which policy, epoch, links and peer the reader has chosen. */
/* global address, byId, changeElements, checkbox, clamp, csvButton, data, degreeFigure, describe, EpochLinks, epochStory, folded, followedElements,
   imageButtons, isIn, linkNumbers, make, markWideTables, parseEntry, policyOf, ranked, sampleOf, sampleStory, select, settingOf, Slot, TopologyMap */
/* exported Topology */

/** All links are drawn if they are at most so many. More would be a mass of lines, so a sample is drawn. */
const MAX_DRAWN_LINKS = 1500, SAMPLED_LINKS = 700;

class Topology {
  constructor() {
    this.map = new TopologyMap(this);
    this.degrees = new Slot('links-per-peer');
    this.slider = make('input', { type: 'range', step: 1, id: 'epoch', 'aria-label': 'Time', oninput: () => this.choose(Number(this.slider.value)) });
    this.back = make('button', { type: 'button', onclick: () => this.choose(this.epoch - 1) }, '‹ Before');
    this.next = make('button', { type: 'button', onclick: () => this.choose(this.epoch + 1) }, 'Next ›');
    this.find = make('input', { type: 'number', min: 0, id: 'find', value: address.get('peer'), 'aria-describedby': 'find-error',
      oninput: () => this.follow() });
    this.changes = make('div', {});
    this.details = Object.assign(folded('changes', 'Changes of links', this.changes), { id: 'rewired' });
    this.details.addEventListener('toggle', () => this.fillTables());
    byId('epochs').append(this.back, this.slider, this.next);
    byId('map-tools').append(...this.map.buttons(), csvButton(() => this.description(), () => linkNumbers(this, this.links.inState(...this.states()))),
      ...imageButtons(() => ({ ...this.description(), caption: byId('epoch-text').textContent, key: this.map.key() }), this.map.element, () => this.map.option()));
    byId('topology-view').append(this.details);
    byId('topology').append(this.degrees.element);
  }

  /** Shows the run of the setting chosen on the page, if its links are known. */
  show(setting) {
    this.runs = data.topologies.filter(run => isIn(setting, run));
    const missing = !this.runs.length;
    byId('topology').hidden = !data.topologies.length && !data.omitted;
    byId('topology-view').hidden = missing;
    byId('topology-intro').textContent = (missing ? 'The links of this setting are not in this page. '
      : 'The links in the first seed. Click or tap a peer to follow it. To zoom, use the buttons, two fingers, or Ctrl and the wheel. ') + data.omitted;
    this.degrees.show(missing ? undefined : degreeFigure(this.runs));
    if (missing) return;
    const names = this.runs.map(run => run.policy);
    const leader = this.runs.find(run => run.steps.length)?.policy ?? ranked(setting).map(row => row.policy).find(name => names.includes(name)) ?? names[0];
    const policy = address.pick('policy', names, leader);
    this.showChoices(names, policy);
    this.open(policy);
  }

  showChoices(names, policy) {
    const redraw = (name, value, present) => {
      address.mark(name, value, present);
      this.update();
    };
    const box = state => checkbox(this.states().includes(state), shown => redraw('hide.links', state, !shown),
      make('span', { class: 'key ' + state, 'aria-hidden': 'true' }), state + ' links');
    this.everyLink = checkbox(address.get('links') === 'all', all => redraw('links', 'all', all), 'all links, not a sample');
    byId('topology-choices').replaceChildren(
      select('Policy ', names.map(name => ({ value: name, text: name })), policy, name => {
        address.set('policy', name);
        if (address.get('epoch') === null && this.last > this.first) address.set('epoch', this.epoch);
        this.open(name);
      }),
      box('kept'), box('new'), box('dropped'), this.everyLink, make('label', {}, 'Follow peer ', this.find),
      make('span', { id: 'find-error', class: 'error', role: 'status' }));
  }

  open(policy) {
    this.run = this.runs.find(run => run.policy === policy);
    this.world = data.worlds.find(world => world.point === this.run.point && world.n === this.run.n && world.seed === this.run.seed);
    this.log = this.run.log.map(parseEntry);
    this.first = this.log[0].epoch;
    // Nothing happens after the listed changes.
    this.last = this.run.steps.length ? this.log.at(-1).epoch : Math.max(this.first, this.run.times.length - 1);
    Object.assign(this.slider, { min: this.first, max: this.last });
    this.find.max = this.run.n - 1;
    byId('epochs').hidden = this.last === this.first;
    byId('topology-view').style.setProperty('--fresh', policyOf(policy).color);
    const asked = parseInt(address.get('epoch'), 10);
    this.go(Number.isNaN(asked) ? this.last : asked);
  }

  choose(epoch) {
    this.go(epoch);
    address.set('epoch', this.epoch);
  }

  go(epoch) {
    this.epoch = clamp(epoch, this.first, this.last);
    this.links = new EpochLinks(this.log, this.epoch);
    if (this.epoch === this.last) this.links.markSteps(this.run.steps);
    this.slider.value = this.epoch;
    // A button with the attribute disabled would lose the keyboard's focus.
    this.back.setAttribute('aria-disabled', this.epoch === this.first);
    this.next.setAttribute('aria-disabled', this.epoch === this.last);
    this.update();
  }

  /** Follows a peer, or stops following it. */
  toggle(peer) {
    this.find.value = this.followed === peer ? '' : peer;
    this.follow();
  }

  follow() {
    address.set('peer', this.find.value || null);
    this.update();
  }

  /** Returns the states of the links that the reader has not hidden. */
  states() {
    return ['kept', 'new', 'dropped'].filter(state => !address.all('hide.links').includes(state));
  }

  isCrowded() {
    return this.links.inState(...this.states()).length > MAX_DRAWN_LINKS;
  }

  /** Returns the share of the links that is drawn, which is the same for each state. */
  share() {
    return this.isCrowded() && address.get('links') !== 'all' ? SAMPLED_LINKS / this.links.inState(...this.states()).length : 1;
  }

  /** Returns the links that are drawn as thin lines, which the listed ones are not. */
  drawn(state) {
    return this.states().includes(state) ? sampleOf(this.links.inState(state).filter(link => !link.step), this.share()) : [];
  }

  /** Returns the links that best-changes has added or dropped, with their steps. They are never sampled. */
  listed(state) {
    const steps = this.epoch === this.last && this.states().includes(state) ? this.run.steps : [];
    return steps.map((ends, i) => ({ step: i + 1, ends: state === 'new' ? ends : ends.slice(2) }))
      .filter(({ ends }) => ends.length).map(({ step, ends: [from, to] }) => ({ step, from, to }));
  }

  /** Returns the description of the map, or of one of its tables. */
  description(table = '') {
    const { policy, sampled } = this.run, time = this.last > this.first ? ` at ${sampled ? 'sample' : 'epoch'} ${this.epoch}` : '';
    const hidden = ['kept', 'new', 'dropped'].filter(state => !table && !this.states().includes(state)).map(state => state + ' links');
    const description = describe((table || 'Links') + ' of ' + policy + time, settingOf(this.run), { hidden, ofFirstSeed: true });
    const when = time ? { [sampled ? 'sample' : 'epoch']: this.epoch, time: this.run.times[this.epoch] } : { time: 'end' };
    return { ...description, columns: { policy, ...when, ...description.columns } };
  }

  update() {
    const { valid } = this.find.validity, story = epochStory(this);
    this.followed = valid && this.find.value ? Number(this.find.value) : null;
    this.find.setAttribute('aria-invalid', !valid);
    byId('find-error').textContent = valid ? '' : `Enter a whole number from 0 to ${this.run.n - 1}.`;
    this.everyLink.hidden = !this.isCrowded();
    const places = this.world.kind === 'plane' ? ' Distances on this map approximate the delays.' : '';
    const listed = this.listed('new').length ? ' The thick lines are the listed changes, with the numbers of their steps.' : '';
    byId('epoch-text').textContent = story + sampleStory(this) + listed + places + (this.run.note ? ' ' + this.run.note : '');
    this.map.element.setAttribute('aria-label', `Map of ${this.run.n} peers and their links under ${this.run.policy}. ${story}`);
    this.map.draw();
    this.fillTables();
  }

  fillTables() {
    if (!this.run) return;
    this.details.hidden = !this.links.changes.length;
    this.changes.replaceChildren(...(this.details.open && !this.details.hidden ? changeElements(this) : []));
    byId('followed').replaceChildren(...(this.followed === null ? [] : followedElements(this)));
    markWideTables();
  }
}
