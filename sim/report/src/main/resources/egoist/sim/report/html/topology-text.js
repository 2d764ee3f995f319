/* What the map shows, in words and tables. */
/* global csvButton, inBrackets, make, scrollBox, tableElement, text, toolRow, unitOf */
/* exported changeElements, epochStory, followedElements, linkNumbers, peerTip, sampleStory */

/** The causes of changes, by the letter in the log. A difference between two samples has no known cause. */
const CAUSES = { s: 'first links', c: 'own choice', r: 'donated ring', l: 'a neighbour was over its limit' };
const MAX_CHANGE_ROWS = 200, MAX_TIP_LINKS = 12;

const counted = (count, noun) => count + ' ' + noun + (count === 1 ? '' : 's');

function peerName({ world }, peer) {
  return peer + inBrackets([world.names[peer], world.groups[peer]].filter(Boolean).join(', '));
}

/** Counts as timeseries.csv does: a two-way link once, and only the peer that opened it. */
function epochStory({ run, links, epoch, first, last }) {
  if (run.steps.length && epoch === last) {
    const dropped = links.inState('dropped').length;
    return `After the listed changes: ${counted(links.inState('new').length, 'new link')}${dropped ? ` and ${dropped} dropped` : ''}.`;
  }
  if (last === first) return 'The links at the end of the run.';
  const step = run.sampled ? 'Sample' : 'Epoch', head = `${step} ${epoch} of ${last}${inBrackets(run.times[epoch])}: `;
  if (epoch === first) return head + (first ? 'the first links in this page.' : 'the initial links.');
  const opening = links.changes.filter(change => change.opened.length);
  const peers = new Set(opening.map(change => change.peer)).size, opened = opening.flatMap(change => change.opened).length;
  const seesOnlyEnds = !links.changes.some(change => change.cause in CAUSES) && (run.sampled || opened > 0);
  return `${head}${counted(peers, 'peer')} opened ${counted(opened, 'link')}.`
    + (seesOnlyEnds ? ` This compares two ${step.toLowerCase()}s; timeseries.csv also counts links that opened and closed between them.` : '');
}

function sampleStory(topology) {
  if (topology.share() === 1) return '';
  const states = topology.states().filter(state => state !== 'dropped'), all = topology.links.inState(...states).length;
  const drawn = states.flatMap(state => topology.drawn(state)).length;
  return (all ? ` The map shows a sample of ${drawn} of ${all} links.` : '') + ' Kept, new and dropped links are drawn in their true shares.';
}

const costWithUnit = (cost, { metric }) => (text(cost) + ' ' + unitOf(metric)).trim();

/** Returns how a peer's cost changed in the epoch; empty if that is unknown. */
function costStory({ run, links }, peer) {
  const own = links.changes.filter(change => change.peer === peer);
  if (!own.length || own[0].costBefore === null || own.at(-1).costAfter === null) return '';
  const mean = (cost, lost) => costWithUnit(cost, run) + inBrackets(lost ? lost + ' unreachable' : '');
  return `Its mean path went from ${mean(own[0].costBefore, own[0].lostBefore)} to ${mean(own.at(-1).costAfter, own.at(-1).lostAfter)}.`;
}

const stateText = link => link.state + (link.donated ? ', donated' : '');

function peerTip(topology, peer) {
  const links = topology.links.of(peer);
  const lines = links.slice(0, MAX_TIP_LINKS).map(link =>
    `→ ${peerName(topology, link.to)}: ${link.cost === null ? '' : costWithUnit(link.cost, topology.run) + ', '}${stateText(link)}`);
  if (links.length > MAX_TIP_LINKS || !links.length) lines.push(counted(links.length, 'link') + ' in all');
  return make('div', { class: 'tip' }, make('b', {}, 'Peer ' + peerName(topology, peer)),
    ...[...lines, costStory(topology, peer)].map(line => make('div', {}, line)));
}

function linkNumbers({ run, world }, links) {
  const step = cell => run.steps.length ? [cell] : [];
  return [['peer', 'neighbour', 'peer name', 'neighbour name', 'cost' + inBrackets(unitOf(run.metric)), 'donated', 'state', ...step('step')],
    ...links.map(link => [link.from, link.to, world.names[link.from], world.names[link.to], link.cost, Number(link.donated), link.state, ...step(link.step)])];
}

/** Returns the elements that list the links of the followed peer. */
function followedElements(topology) {
  const peer = topology.followed, links = topology.links.of(peer), title = 'Peer ' + peerName(topology, peer);
  const held = links.filter(link => link.state !== 'dropped').length;
  const story = make('p', {}, `${title} has ${counted(held, 'link')}. ${costStory(topology, peer)}`);
  return !links.length ? [story] : [story,
    scrollBox('Links of ' + title, tableElement([['link to', 'cost' + inBrackets(unitOf(topology.run.metric)), 'state'],
      ...links.map(link => [peerName(topology, link.to), text(link.cost), stateText(link)])])),
    toolRow(csvButton(() => topology.description('Links of peer ' + peer), () => linkNumbers(topology, links)))];
}

/** Returns the changes of the epoch as rows of cells, without the columns that say nothing. */
function changeRows(topology, changes, format) {
  const unit = inBrackets(unitOf(topology.run.metric));
  const list = links => links.map(link => (format && topology.world.names[link.to] || link.to) + (link.donated ? '*' : '') + inBrackets(link.cost === null ? '' : text(link.cost, 3))).join(', ');
  const columns = [
    ['peer', change => format ? peerName(topology, change.peer) : change.peer], ['cause', change => CAUSES[change.cause]],
    ['dropped links' + unit, change => list(change.dropped)], ['new links' + unit, change => list(change.opened)],
    ['mean path before' + unit, change => change.costBefore], ['mean path after' + unit, change => change.costAfter],
    ['unreachable before', change => change.lostBefore], ['unreachable after', change => change.lostAfter]
  ].filter(([, cell], i) => i === 0 || changes.some(cell));
  return [columns.map(([heading]) => heading), ...changes.map(change => columns.map(([, cell]) => format ? format(cell(change)) : cell(change)))];
}

/** Returns the elements that list the changes of the epoch. */
function changeElements(topology) {
  const { changes } = topology.links, rest = changes.length - MAX_CHANGE_ROWS;
  const shown = changeRows(topology, changes.slice(0, MAX_CHANGE_ROWS), cell => typeof cell === 'string' ? cell : text(cell));
  const notes = [
    rest > 0 && `The CSV file has ${rest} more rows.`,
    changes.some(change => [...change.opened, ...change.dropped].some(link => link.donated)) && '* marks a donated link.',
    changes[0].cause === 'o' && 'The mean paths are those at the two samples, so the changes of other peers affect them too. A peer that is offline has none.',
    changes[0].cause in CAUSES ? 'A mean path includes a penalty for each unreachable peer.' : "With 'history: true', history.csv.gz has the cause of each change."
  ];
  return [scrollBox('Changes of links', tableElement(shown)), make('p', { class: 'quiet' }, notes.filter(Boolean).join(' ')),
    toolRow(csvButton(() => topology.description('Changes'), () => changeRows(topology, changes, null)))];
}
