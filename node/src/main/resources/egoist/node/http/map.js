"use strict";
/* The live map: asks /v1/graph, /v1/status and /v1/events, and draws. */
/* global Choices, ChosenMembers, ChosenPath, Contact, CostChart, Dom, EventList, Layout, SortedTable, Traffic */
(() => {
  const SVG = "http://www.w3.org/2000/svg";
  const FRESH_MS = 8000;
  const LABELS_UP_TO = 80;
  const COSTS_UP_TO = 14;
  const LABEL_SPOTS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]; // shares of a curve, best first
  const SPREAD_MS = 3000;
  const RATE_MS = 4000;
  const CHART_MS = 2000;
  const POLL_MS = 5000;
  const EVENTS_MS = 1000;
  const FINGER_RADIUS = 18;
  const element = id => document.getElementById(id);
  const { make, fill } = Dom;

  let graph = { nodes: [], links: [], unit: "us" };
  let byId = new Map(); // the nodes of the graph
  let streams = { streams: [], flows: [], ways: [], measured: [] };
  let spread = [];
  let spreadSince = 0;
  let counted = null; // the bytes of each neighbour at some time, from which the rates are computed
  let rates = []; // { from, to, bytesPerSecond }
  let places = new Map();
  let members = new Map(); // as /v1/members gives them
  let pathCosts = new Map(); // from this node to each member, over the links
  let lost = [];
  let picked = null;
  let pickedEnd = null; // the other end, if a link of the picked node is picked
  let asking = false;
  let started = null;
  let lastEvent = 0;
  let pending = null;
  const changes = new Map(); // "from to" -> { kind, until }

  function shape(name, attributes, parent) {
    const made = document.createElementNS(SVG, name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    if (parent) parent.append(made);
    return made;
  }

  const cost = value => Traffic.cost(value, graph.unit);
  const labelledCost = value => cost(value) + (graph.unit === "us" && value !== undefined ? " one way" : "");
  const costHeading = () => graph.unit === "us" ? "delay, one way" : "cost";
  const oneWay = () => graph.unit === "us" ? ", one way" : "";

  /** The name of a node, with its state unless it is alive. */
  function name(id) {
    const node = byId.get(id);
    if (!node) return id.slice(0, 8);
    return node.alive ? node.name : `${node.name} (${stateOf(node)})`;
  }

  function stateOf(node) {
    const state = members.get(node.id)?.state;
    return node.alive ? (node.draining ? "about to leave" : "alive") : state in ABSENCE ? state : "not reached";
  }

  /** The announcements of a failed member, and with them its links, outlive it for some minutes. */
  const isLastKnown = link => !byId.get(link.from)?.alive || !byId.get(link.to)?.alive;

  /** Merges the two directions of each two-way link. It then starts at the given node, if that is one of its ends. */
  function merged(links, first) {
    const twoWay = new Set(graph.nodes.filter(node => node.bothWays).map(node => node.id));
    const byEnds = new Map(links.map(link => [link.from + " " + link.to, link]));
    return links.flatMap(link => {
      const back = byEnds.get(link.to + " " + link.from);
      if (!back || back.dropped !== link.dropped || !(twoWay.has(link.from) || twoWay.has(link.to))) return [link];
      const leads = link.from === first || (link.to !== first && link.from < link.to);
      return leads ? [{ ...link, back, donated: link.donated || back.donated }] : [];
    });
  }

  const isPicked = link => link.from === picked && link.to === pickedEnd;

  /** A cost as a number that grows as the link gets worse. */
  const badness = value => graph.metric === "bandwidth" ? -value : value;

  /** The cost of a link's worse direction; undefined if it is unknown or outdated. */
  function worstCost(link) {
    const costs = isLastKnown(link) ? [] : [link.cost, link.back?.cost].filter(one => one !== undefined);
    return costs.sort((a, b) => badness(b) - badness(a))[0];
  }

  /** The cost of a link, and that of its way back if it differs. */
  function costs(link) {
    if (isLastKnown(link)) return "–";
    return cost(link.cost) + (link.back && cost(link.back.cost) !== cost(link.cost) ? ", back " + cost(link.back.cost) : "");
  }

  const selfId = () => graph.nodes.find(node => node.self)?.id;

  /* --- drawing --- */

  function markers(svg) {
    const defs = shape("defs", {}, svg);
    for (const kind of ["", "own", "picked", "chosen", "fresh", "dropped", "gone", "stream", "message"]) {
      const marker = shape("marker", { id: "arrow" + kind, viewBox: "0 0 8 8", refX: 7, refY: 4, markerWidth: 7, markerHeight: 7,
        markerUnits: "userSpaceOnUse", orient: "auto" }, defs);
      shape("path", { d: "M0,0.5 L8,4 L0,7.5 z", class: "arrow " + kind }, marker);
    }
  }

  /** A curve from rim to rim, bent to the left so that both directions of a pair are seen. */
  function curve(from, to, radius, extraBend = 0) {
    const dx = to.x - from.x, dy = to.y - from.y;
    const distance = Math.max(Math.hypot(dx, dy), 1);
    const bend = Math.min(26, distance * 0.13) + extraBend;
    const middle = { x: (from.x + to.x) / 2 + dy / distance * bend, y: (from.y + to.y) / 2 - dx / distance * bend };
    const rim = (at, towards, gap) => {
      const size = Math.max(Math.hypot(towards.x - at.x, towards.y - at.y), 1);
      return { x: at.x + (towards.x - at.x) / size * gap, y: at.y + (towards.y - at.y) / size * gap };
    };
    const start = rim(from, middle, radius), end = rim(to, middle, radius + 2);
    const along = (axis, t) => (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * middle[axis] + t ** 2 * end[axis];
    return { d: `M${start.x.toFixed(1)},${start.y.toFixed(1)} Q${middle.x.toFixed(1)},${middle.y.toFixed(1)} ${end.x.toFixed(1)},${end.y.toFixed(1)}`,
      spots: LABEL_SPOTS.map(t => ({ x: along("x", t), y: along("y", t) })) };
  }

  /** Returns a function that writes a label at the first free one of the spots for its width. A label without room is left out. */
  function labeller(parent, room) {
    return (words, className, spotsFor) => {
      const text = shape("text", { class: className }, parent);
      text.textContent = words;
      const length = text.getComputedTextLength();
      const spot = room(spotsFor(length), length);
      if (!spot) return text.remove();
      text.setAttribute("x", spot.x.toFixed(1));
      text.setAttribute("y", (spot.y + 4).toFixed(1));
    };
  }

  /** Names get their room first, beginning with the picked node and this one. */
  function drawNames(fitted, radius, height, label) {
    const rank = node => node.id === picked || node.id === pickedEnd ? 0 : node.self ? 1 : 2;
    for (const node of [...graph.nodes].sort((a, b) => rank(a) - rank(b))) {
      if (graph.nodes.length > LABELS_UP_TO && rank(node) === 2) break;
      const { x, y } = fitted.get(node.id);
      const far = (y < height / 2 ? -1 : 1) * (radius + 12); // links come from the middle of the map
      label(name(node.id), "name", length => {
        const side = radius + length / 2 + 7;
        return [[0, far], [0, -far], [side, 0], [-side, 0], [side, far], [-side, far]].map(([dx, dy]) => ({ x: x + dx, y: y + dy }));
      });
    }
  }

  function kindOf(link, self) {
    const change = changes.get(link.from + " " + link.to);
    if (link.dropped) return "dropped";
    if (isPicked(link)) return "chosen";
    if (isLastKnown(link)) return "gone";
    if (change && change.kind === "fresh" && change.until > Date.now()) return "fresh";
    if (link.from === self || (link.back && link.to === self)) return "own";
    return picked && (link.from === picked || link.to === picked) ? "picked" : "";
  }

  function drawnLinks() {
    const known = new Set(graph.links.map(link => link.from + " " + link.to));
    const dropped = [];
    for (const [key, change] of changes) {
      if (change.until <= Date.now()) changes.delete(key);
      else if (change.kind === "dropped" && !known.has(key)) {
        const [from, to] = key.split(" ");
        dropped.push({ from, to, dropped: true });
      }
    }
    return merged([...graph.links, ...dropped], picked ?? selfId());
  }

  function draw() {
    const svg = element("map");
    const width = Math.max(svg.clientWidth, 200), height = Math.max(svg.clientHeight, 200);
    const fitted = Layout.fit(places, width, height, width < 500 || graph.nodes.length > 40 ? 32 : 46);
    const crowded = graph.nodes.length > 40 || (graph.nodes.length > 12 && width < 500);
    const radius = graph.nodes.length > 120 ? 4 : crowded ? 6 : 10;
    const self = selfId();
    const focused = document.activeElement && document.activeElement.dataset ? document.activeElement.dataset.id : null;
    svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
    svg.replaceChildren();
    markers(svg);
    const lines = shape("g", {}, svg), labels = shape("g", {}, svg), dots = shape("g", {}, svg);
    const label = labeller(labels, Layout.labelRoom(width, height, [...fitted.values()], radius + 2));
    drawNames(fitted, radius, height, label);
    const legs = streamLegs(self), path = ChosenPath.links(), links = drawnLinks();
    drawPath(path, links, fitted, radius, lines, label);
    for (const link of links) {
      const from = fitted.get(link.from), to = fitted.get(link.to);
      if (!from || !to) continue;
      const kind = kindOf(link, self);
      const near = pickedEnd ? isPicked(link) : link.from === picked || link.to === picked;
      const dim = picked && !near && kind !== "fresh" && kind !== "dropped";
      const line = curve(from, to, radius);
      shape("path", { d: line.d, class: `link ${kind} ${dim ? "dim" : ""}`, "marker-end": link.back ? "none" : `url(#arrow${kind})` }, lines);
      const labelled = picked ? near && link.from === picked : graph.nodes.length <= COSTS_UP_TO && link.from === self;
      if (labelled && path.length === 0 && kind !== "dropped" && !isLastKnown(link)) {
        label(labelledCost(link.cost), "cost", () => line.spots);
      }
    }
    for (const leg of legs.values()) {
      const from = fitted.get(leg.from), to = fitted.get(leg.to);
      if (!from || !to) continue;
      const line = curve(from, to, radius, 30); // beside the link, not on it
      shape("path", { d: line.d, class: "link stream", "marker-end": "url(#arrowstream)" }, lines);
      if (leg.micros >= 0) label(Traffic.roundTrip(leg.micros), "cost", () => line.spots);
    }
    drawMessages(fitted, radius, lines, label);
    for (const node of graph.nodes) drawNode(node, fitted.get(node.id), radius, dots);
    element("empty").textContent = "No links are known yet.";
    element("empty").hidden = graph.links.length > 0;
    svg.setAttribute("aria-label", `Overlay of ${graph.nodes.length} nodes and ${merged(graph.links).length} links`);
    if (focused) ([...dots.children].find(dot => dot.dataset.id === focused) ?? svg).focus({ preventScroll: true });
  }

  /** Draws the chosen path as a broad band beneath its links. A two-way link may be drawn from its other end. */
  function drawPath(path, links, fitted, radius, lines, label) {
    for (const hop of path.filter(one => fitted.has(one.from) && fitted.has(one.to))) {
      const turned = links.some(link => link.back && link.from === hop.to && link.to === hop.from);
      const [from, to] = (turned ? [hop.to, hop.from] : [hop.from, hop.to]).map(id => fitted.get(id));
      const line = curve(from, to, radius);
      shape("path", { d: line.d, class: "band" }, lines);
      label(labelledCost(hop.cost), "cost hop", () => line.spots);
    }
  }

  /** Draws the tree of one message in slow motion, if the node knows it, or else this node's traffic with its neighbours. */
  function drawMessages(fitted, radius, lines, label) {
    const arrivals = new Map(spread.map(hop => [hop.to, hop.arrivalMicros]));
    const slowdown = SPREAD_MS / Math.max(1, ...arrivals.values());
    const known = spread.length ? spread : rates;
    // On a small screen, the arrows of a large overlay would cover its links.
    const usually = graph.nodes.length <= COSTS_UP_TO || element("map").clientWidth >= 500;
    const shown = Choices.get("messages") ? Choices.get("messages") === "on" : usually;
    const hops = shown ? known : [];
    element("showMessages").checked = shown;
    element("messageChoice").hidden &&= known.length === 0;
    for (const hop of hops) {
      const from = fitted.get(hop.from), to = fitted.get(hop.to);
      if (!from || !to) continue;
      const line = curve(from, to, radius, 60); // beside the link and the route
      const path = shape("path", { d: line.d, class: "link message", "marker-end": "url(#arrowmessage)", pathLength: 1 }, lines);
      if (spread.length) {
        const sent = arrivals.get(hop.from) ?? 0;
        path.classList.add("spreading");
        path.style.animationDelay = sent * slowdown - (Date.now() - spreadSince) + "ms";
        path.style.animationDuration = Math.max(1, (hop.arrivalMicros - sent) * slowdown) + "ms";
        shape("title", {}, path).textContent = name(hop.to) + ": " + arrivalText(hop.to);
      } else if (hops.length <= COSTS_UP_TO) {
        label(Traffic.rate(hop.bytesPerSecond), "cost message", () => line.spots);
      }
    }
    element("messageKey").hidden = hops.length === 0;
    element("spreadKey").hidden = !shown || spread.length === 0;
  }

  /** When the message whose tree is drawn has reached a node, in words; empty if it has not. */
  function arrivalText(id) {
    const hop = spread.find(one => one.to === id);
    return hop ? `the message arrived after ${Traffic.cost(hop.arrivalMicros, "us")}, one way` : "";
  }

  /** Each neighbour gets one arrow, in the direction of more bytes: the other direction carries at least notices. */
  function noteMessages(messages, self) {
    if (JSON.stringify(messages.spread) !== JSON.stringify(spread)) spreadSince = Date.now();
    spread = messages.spread;
    const now = performance.now();
    if (counted && now - counted.at < RATE_MS) return;
    rates = !counted ? [] : messages.partners.map(one => {
      const before = counted.partners.find(other => other.id === one.id) || { bytesIn: 0, bytesOut: 0 };
      const into = one.bytesIn - before.bytesIn, out = one.bytesOut - before.bytesOut;
      const bytesPerSecond = Math.max(into, out) * 1000 / (now - counted.at);
      return into > out ? { from: one.id, to: self, bytesPerSecond } : { from: self, to: one.id, bytesPerSecond };
    }).filter(one => one.bytesPerSecond > 0);
    counted = { at: now, partners: messages.partners };
  }

  /** A route outlasts the members on it. */
  const isUsable = way => [way.to, ...way.relays ?? []].every(member => byId.get(member.id)?.alive);

  /** The hops of the routes of streams and flows from this node, by "from to". The second of two hops takes the rest of the route's round trip. */
  function streamLegs(self) {
    const legs = new Map();
    const add = (from, to, micros) => legs.set(from + " " + to, { from, to, micros });
    const chosen = streams.measured.filter(one => Object.keys(one.chosen).length > 0).map(one => {
      const micros = one.udp.rttMicros ?? one.tcp.rttMicros;
      return { ...one, rttMicros: micros, directMicros: micros };
    });
    const pinned = [...streams.streams, ...streams.flows].filter(one => one.why?.includes("pinned")).map(one => ({ ...one, directMicros: one.rttMicros }));
    for (const way of [...pinned, ...chosen, ...streams.ways].filter(one => one.to.id !== self && isUsable(one))) {
      if (way.relays?.length > 1) {
        const members = [self, ...way.relays.map(relay => relay.id), way.to.id];
        members.slice(1).forEach((to, index) => add(members[index], to));
      } else if (way.relay) {
        const delay = graph.metric === "delay" && members.get(way.relay.id)?.cost; // with a partial view, the latest ping may be old
        const first = delay ? 2 * delay : byId.get(way.relay.id)?.rttMicros;
        add(self, way.relay.id, first);
        add(way.relay.id, way.to.id, way.rttMicros - first);
      } else {
        add(self, way.to.id, way.directMicros);
      }
    }
    return legs;
  }

  /** The route of streams to a node in words. */
  function wayText(way) {
    if (!isUsable(way)) return "streams have no route";
    const reach = (graph.nodes.find(node => node.id === way.to.id) || {}).reach;
    const via = way.relays?.map(relay => name(relay.id)).join(", ");
    if (reach === "by relay" || reach === "no relay") {
      return way.relay ? `streams go via ${via}: ${Traffic.roundTrip(way.rttMicros)}` : "streams have no route";
    }
    return way.relay ? `streams go via ${via}: ${Traffic.roundTrip(way.rttMicros)} instead of ${Traffic.roundTrip(way.directMicros)}`
      : `streams take the direct route: ${Traffic.roundTrip(way.directMicros)}`;
  }

  const REACH = {
    "direct": "this node connects to it directly",
    "calls back": "it connects when this node asks",
    "by relay": "streams reach it by relay",
    "no relay": "streams cannot reach it; egoist node status names the members that must relay",
  };

  const ABSENCE = {
    "failed": "it has stopped answering this node",
    "left": "it has left the overlay",
    "denied": "this node does not admit it",
  };

  /** How a node is reached, or why it is not, in words. */
  function reachText(node) {
    if (!node.alive) return lost.find(member => member.id === node.id)?.text ?? ABSENCE[stateOf(node)] ?? "this node has not reached it";
    const vias = (node.vias || []).map(via => name(via.id)).join(", ");
    const state = !node.hidden ? "accepts incoming connections" : "behind a NAT or firewall" + (vias ? "; members ask it to connect through " + vias : "");
    return node.reach ? state + "; " + REACH[node.reach] : state;
  }

  function drawNode(node, at, radius, parent) {
    const state = (node.self ? " self" : "") + (node.alive ? "" : " gone") + (node.draining ? " draining" : "") + ([picked, pickedEnd].includes(node.id) ? " picked" : "");
    const group = shape("g", { class: "node" + state, tabindex: 0, role: "button",
      transform: `translate(${at.x.toFixed(1)},${at.y.toFixed(1)})`, "aria-pressed": node.id === picked,
      "aria-label": name(node.id) + (node.hidden ? ", behind a NAT or firewall" : "") }, parent);
    group.dataset.id = node.id;
    shape("title", {}, group).textContent = [name(node.id) + (node.draining ? " (about to leave)" : ""), node.address, reachText(node), arrivalText(node.id)]
      .filter(Boolean).join("\n");
    const size = node.self ? radius + 2 : radius;
    const reach = Math.min(FINGER_RADIUS, 2 * radius);
    shape("rect", { x: -reach, y: -reach, width: 2 * reach, height: 2 * reach, rx: reach, class: "target" }, group);
    shape("circle", { r: size }, group);
    if (!node.alive) shape("path", { d: "M-1,-1 L1,1 M-1,1 L1,-1", transform: `scale(${size / 2})`, class: "cross" }, group);
    if (node.hidden) shape("ellipse", { rx: size * 0.45, ry: size * 0.45, class: "hole" }, group);
    const toggle = () => pick(picked === node.id && !pickedEnd ? null : node.id);
    group.addEventListener("click", toggle);
    group.addEventListener("keydown", event => {
      if (event.key === "Enter" || event.key === " ") { event.preventDefault(); toggle(); }
    });
  }

  /** Picks a node, or its link to another one, and brings the map and the panel into view. The panel goes first if only one fits. */
  function pick(id, end) {
    ChosenMembers.set("node", id);
    ChosenMembers.set("link-to", end);
    readPick();
    draw();
    detail();
    if (!id) return;
    for (const part of ["map", "detail"]) element(part).scrollIntoView({ block: "nearest" });
  }

  function readPick() {
    picked = ChosenMembers.get("node");
    pickedEnd = picked && ChosenMembers.get("link-to");
  }

  /* --- text beside the map --- */

  const nodeButton = (id, text = name(id)) => make("button", { type: "button", "data-node": id }, text);
  const linkButton = (link, text) => make("button", { type: "button", "data-node": link.from, "data-end": link.to }, text);
  const linkName = link => `${name(link.from)} ${link.back ? "↔" : "→"} ${name(link.to)}`;
  const paragraph = (key, ...content) => make("p", { "data-key": key }, ...content);

  /** @param rows each has a key, what the row is about, and a cost */
  function costTable(heading, rows) {
    return rows.length > 0 && make("table", { "data-key": heading },
      make("tr", {}, make("th", {}, heading), make("th", { class: "number" }, costHeading())),
      ...rows.map(([key, about, text]) => make("tr", { "data-key": key }, make("td", {}, about), make("td", { class: "number" }, text))));
  }

  function nodeDetail(node) {
    const { partners, out, into } = linksOf(node.id);
    const table = (heading, links, other) => costTable((node.alive ? "" : "last known: ") + heading,
      links.map(link => [link[other], linkButton(link, name(link[other]) + (link.donated ? " (donated)" : "")), costs(link)]));
    const ways = node.self ? streams.ways : streams.ways.filter(way => way.to.id === node.id);
    return [
      paragraph("name", name(node.id) + (node.self ? " (this node)" : node.draining ? " (about to leave)" : "") + " ",
        make("span", { class: "id", title: node.id }, node.id.slice(0, 8))),
      table("neighbours", partners, "to"), table("links to", out, "to"), table("linked from", into, "from"),
      node.address && paragraph("address", node.address),
      paragraph("reach", reachText(node)),
      ...!node.alive ? [] : [
        node.rttMicros !== undefined && paragraph("ping", "latest direct ping from this node: " + Traffic.roundTrip(node.rttMicros)),
        ...ways.map(way => paragraph(way.to.id, (node.self ? "to " + way.to.name + ", " : "") + wayText(way))),
        arrivalText(node.id) && paragraph("message", arrivalText(node.id)),
      ],
    ];
  }

  function linkDetail() {
    const link = merged(graph.links, picked).find(isPicked);
    const ends = paragraph("ends", "from ", nodeButton(picked), " to ", nodeButton(pickedEnd), link ? ", " + usage(link) : ": there is no such link now");
    const directions = [link, link?.back].filter(Boolean).map(one => ({ ...one, back: undefined }));
    return [ends, costTable("direction", directions.map(one => [one.from, linkName(one), costs(one)]))];
  }

  function detail() {
    const node = byId.get(picked ?? selfId());
    fill("detailTitle", pickedEnd ? "Link" : "Node");
    fill("detail", ...(pickedEnd ? linkDetail() : node ? nodeDetail(node) : []).filter(Boolean));
  }

  function linksOf(id) {
    const links = merged(graph.links, id);
    return { partners: links.filter(link => link.back && link.from === id), out: links.filter(link => !link.back && link.from === id),
      into: links.filter(link => link.to === id) };
  }

  const usage = link => isLastKnown(link) ? "last known" : link.back ? "in both directions" : "in one direction";
  const showMembers = SortedTable("members", () => "-links");
  const showLinks = SortedTable("links", () => graph.metric === "bandwidth" ? "cost" : "-cost");

  /** Returns the nodes by name, each with its number of links to running members. A two-way link counts once. */
  function countLinks(links) {
    const counts = new Map(graph.nodes.map(node => [node.id, 0]));
    for (const end of links.filter(link => !isLastKnown(link)).flatMap(link => [link.from, link.to])) counts.set(end, counts.get(end) + 1);
    return graph.nodes.map(node => ({ ...node, key: node.id, links: node.alive ? counts.get(node.id) : undefined }))
      .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  }

  function tables(nodes, links) {
    const measured = (key, heading, value, unit) => ({ key, heading, number: true, value: node => node.alive && !node.self ? value(node) : undefined,
      cell: node => node.alive && !node.self && value(node) !== undefined ? Traffic.cost(value(node), unit) : "–" });
    showMembers([
      { key: "name", heading: "member", value: node => node.name, cell: node => nodeButton(node.id, node.name) },
      { key: "state", heading: "state", value: node => node.self ? "this node" : stateOf(node) + (node.hidden ? ", behind a NAT or firewall" : "") },
      { key: "links", heading: "links", number: true, value: node => node.links },
      measured("path", "path from this node" + oneWay(), node => pathCosts.get(node.id), graph.unit),
      measured("cost", "direct from this node" + oneWay(), node => members.get(node.id)?.cost, graph.unit),
      measured("ping", "latest direct ping, round trip", node => node.rttMicros, "us"),
    ], nodes);
    showLinks([
      ...["from", "to"].map(end => ({ key: end, heading: end, value: link => name(link[end]), cell: link => nodeButton(link[end]) })),
      { key: "used", heading: "used", value: usage },
      { key: "cost", heading: costHeading(), number: true, value: worstCost, cell: link => linkButton(link, costs(link)) },
    ], links.map(link => ({ ...link, key: link.from + " " + link.to })));
  }

  const tile = ([title, content]) => make("div", {}, make("dt", {}, title), make("dd", {}, content));

  /** Names the member with the most links, and the link with the worst cost in either direction. */
  function extremes(nodes, links) {
    const most = Math.max(1, ...nodes.map(node => node.links ?? 0));
    const [busiest, ...equals] = nodes.filter(node => node.links === most);
    const [worst] = links.filter(link => worstCost(link) !== undefined).sort((a, b) => badness(worstCost(b)) - badness(worstCost(a)));
    const title = { "us": "slowest link, one way", "kbit/s": "slowest link" }[graph.unit] ?? "most costly link";
    fill("extremes", ...[
      busiest && ["busiest member" + (equals.length ? `, one of ${equals.length + 1}` : ""), nodeButton(busiest.id, `${busiest.name}: ${most} ${most === 1 ? "link" : "links"}`)],
      worst && [title, linkButton(worst, `${linkName(worst)}: ${cost(worstCost(worst))}`)],
    ].filter(Boolean).map(tile));
  }

  function figures(status) {
    fill("figures", ...[
      ["running members", status.members], ["without a path", status.cost.unreachable ?? "?"],
      ["mean path from this node", labelledCost(status.cost.meanPath)],
      // With a partial view, the node has measured only some members, mostly near ones.
      status.view === "partial" ? ["view", "partial"] : ["mean direct connection", labelledCost(status.cost.meanDirect)],
      status.bothWays ? ["neighbours", linksOf(status.id).partners.length] : ["links out / in", status.outLinks + " / " + status.inLinks],
      ["streams", streams.streams.length + streams.flows.length],
      ["published / received", status.messages.published.toLocaleString("en") + " / " + status.messages.received.toLocaleString("en")],
    ].map(tile));
    fill("self", status.name);
    fill("overlay", "in overlay " + status.overlay);
    fill("seenBy", [status.id.slice(0, 8), status.advertise, status.policy + " with k = " + status.k, "changes of links: " + status.counts.rewirings].join(" · "));
    document.title = `${status.name} in ${status.overlay} - Egoist`;
  }

  function lostMembers() {
    element("lost").hidden = lost.length === 0;
    fill("lostTitle", `Lost members: ${lost.length}`);
    fill("lostList", ...lost.map(member => make("li", { "data-key": member.id }, make("strong", {}, member.name || member.id.slice(0, 8)),
      ` since ${new Date(member.since).toLocaleString([], { hourCycle: "h23" })}: ${member.text}`)));
  }

  /* --- data --- */

  function show(fresh, [status, listed, { routes }, carried, messages]) {
    pathCosts = new Map(routes.map(route => [route.to.id, route.cost]));
    streams = carried;
    lost = status.lost;
    members = new Map(listed.members.map(member => [member.id, member]));
    byId = new Map(fresh.nodes.map(node => [node.id, node]));
    noteMessages(messages, status.id);
    const shapeOf = one => one.nodes.map(node => node.id) + "|" + one.links.map(link => link.from + link.to).sort();
    const moved = shapeOf(graph) !== shapeOf(fresh);
    graph = { ...fresh, links: fresh.links.filter(link => byId.has(link.from) && byId.has(link.to)) };
    ChosenMembers.know(graph.nodes);
    readPick();
    if (moved) places = Layout.place(graph.nodes, graph.links.map(link => ({ ...link, cost: badness(link.cost ?? 0) })), places);
    const links = merged(graph.links, status.id), nodes = countLinks(links);
    ChosenPath.offer(nodes.map(node => [node.id, name(node.id)]), status.id);
    extremes(nodes, links);
    figures(status);
    lostMembers();
    detail();
    tables(nodes, links);
    Traffic.show(streams, new Map(graph.nodes.filter(node => !node.alive).map(node => [node.id, stateOf(node)])));
    Traffic.showMessages(messages);
    if (started !== status.started) { // after a restart, the numbers of events start again
      lastEvent = 0;
      element("events").replaceChildren();
    }
    started = status.started;
    return status;
  }

  /** One round of requests runs at a time, so that a late answer cannot replace a newer one. */
  async function refresh() {
    pending = null;
    if (asking) return soon();
    asking = true;
    try {
      const fresh = await Contact.ask("v1/graph"); // first, because with a partial view it fetches what the others describe
      const pages = ["status", "members", "routes", "streams", "topics"].map(page => Contact.ask("v1/" + page));
      const [illness, ...documents] = await Promise.all([Contact.illness(), ...pages]);
      const status = show(fresh, documents);
      if (illness) Contact.failed(illness);
      else Contact.answered(status);
      await ChosenPath.refresh(name);
      draw();
      document.documentElement.dataset.ready = "true";
    } catch (error) {
      Contact.failed(Contact.silence(error));
    } finally {
      asking = false;
    }
  }

  async function chart() {
    const history = await Contact.ask("map-history.json").catch(() => null);
    if (history) CostChart.show(history);
    element("chart").parentElement.classList.toggle("old", !history);
    setTimeout(chart, CHART_MS);
  }

  /** Asks again soon, once however many events come in a row. */
  function soon() {
    if (pending === null) pending = setTimeout(refresh, 400);
  }

  function note(event) {
    const recent = Contact.msSince(event.at) < FRESH_MS;
    if (recent) {
      const until = Date.now() + FRESH_MS;
      for (const to of event.gained || []) changes.set(event.subject + " " + to, { kind: "fresh", until });
      for (const to of event.lost || []) changes.set(event.subject + " " + to, { kind: "dropped", until });
    }
    EventList.add(event);
    soon();
  }

  /** Polls, because a stream in each tab would use up the six connections that a browser opens to one server. */
  async function events() {
    const run = started;
    const answer = run && await Contact.ask("v1/events?since=" + lastEvent).catch(soon);
    for (const event of (run === started && answer?.events) || []) {
      lastEvent = event.sequence;
      note(event);
    }
    setTimeout(events, !run ? EVENTS_MS / 10 : document.hidden ? POLL_MS : EVENTS_MS);
  }

  ChosenPath.onChange(() => ChosenPath.refresh(name).then(draw));
  element("showMessages").addEventListener("change", ({ target }) => {
    Choices.set("messages", target.checked ? "on" : "off");
    draw();
  });
  addEventListener("click", ({ target }) => {
    if (target.dataset.node) pick(target.dataset.node, target.dataset.end);
  });
  addEventListener("keydown", ({ key }) => {
    if (key === "Escape") pick(null);
  });
  addEventListener("hashchange", soon);
  addEventListener("resize", draw);
  document.addEventListener("visibilitychange", soon); // a hidden page asks rarely
  setInterval(refresh, POLL_MS);
  setInterval(() => { if (changes.size) draw(); }, 2000);
  refresh();
  chart();
  events();
})();
