/* The links of a run after one epoch, from its log of changes. */
/* exported EpochLinks, parseEntry, sampleOf */

/** Links as the log writes them: 3:12.5 17*:40. */
function parseLinks(written) {
  return written === '' ? [] : written.split(' ').map(part => {
    const [peer, cost] = part.split(':');
    return { to: parseInt(peer, 10), donated: peer.endsWith('*'), cost: cost === undefined ? null : Number(cost) };
  });
}

/** Names the parts of an entry of the log, which TopologyData.java writes as a list. */
function parseEntry([epoch, peer, cause, costBefore, costAfter, lostBefore, lostAfter, links, back = '']) {
  return { epoch, peer, cause, costBefore, costAfter, lostBefore, lostAfter, links: parseLinks(links), back: parseLinks(back) };
}

const linksNotIn = (links, others) => links.filter(link => !others.some(other => other.to === link.to));

/** Returns a share of some links, chosen by a hash of their ends, so that successive epochs show mostly the same ones. */
function sampleOf(links, share) {
  const hash = ({ from, to }) => {
    const mixed = Math.imul(from + 1, 0x9e3779b1) ^ Math.imul(to + 1, 0x85ebca6b);
    return Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) >>> 0;
  };
  return [...links].sort((a, b) => hash(a) - hash(b)).slice(0, Math.round(share * links.length));
}

class EpochLinks {
  /** @param log the parsed entries of a run, in the order of their epochs */
  constructor(log, epoch) {
    const last = new Map(), earlier = new Map(), linksOf = entry => entry ? entry.links : [];
    /** The entries of this epoch, each with the links that it opened and dropped. The first links are no change. */
    this.changes = [];
    for (const entry of log.filter(each => each.epoch <= epoch)) {
      const old = linksOf(last.get(entry.peer));
      if (entry.epoch < epoch || epoch === log[0].epoch) earlier.set(entry.peer, entry);
      else this.changes.push({ ...entry, opened: linksNotIn(entry.links, old), dropped: linksNotIn(old, entry.links) });
      last.set(entry.peer, entry);
    }
    /** Each link once, from the peer that chose it. Its state compares the start of the epoch with its end. */
    this.all = [...last].flatMap(([from, { links, back }]) => {
      const old = linksOf(earlier.get(from)), fresh = linksNotIn(links, old);
      return [...links.map((link, i) => ({ ...link, from, back: back[i], state: fresh.includes(link) ? 'new' : 'kept' })),
        ...linksNotIn(old, links).map(link => ({ ...link, from, back: earlier.get(from).back.find(back => back.to === link.to), state: 'dropped' }))];
    });
  }

  /** Marks the links that best-changes has listed, also where the log lacks them. Each step has the ends of its new link and of any dropped one. */
  markSteps(steps) {
    const find = (from, to) => this.all.find(link => link.from === from && link.to === to)
      ?? this.all.find(link => link.from === to && link.to === from && link.back);
    const mark = (from, to, state, step) => {
      if (!find(from, to)) this.all.push({ from, to, cost: null, donated: false });
      Object.assign(find(from, to), { state, step });
    };
    steps.forEach(([from, to, ...dropped], i) => {
      if (dropped.length) mark(...dropped, 'dropped', i + 1);
      mark(from, to, 'new', i + 1);
    });
  }

  inState(...states) {
    return this.all.filter(link => states.includes(link.state));
  }

  /** Returns the links that a peer can use, which include the two-way links that others chose. */
  of(peer) {
    const own = this.all.filter(link => link.from === peer);
    const accepted = this.all.filter(link => link.to === peer && link.back).map(link => ({ ...link, from: peer, to: link.from, cost: link.back.cost }));
    return [...own, ...linksNotIn(accepted, own.filter(link => link.state !== 'dropped'))];
  }
}
