"use strict";
/* The tables of services, forwards, routes and open streams and UDP flows below the live map, from /v1/streams, and of messages, from /v1/topics. */
/* global Contact, Dom */
window.Traffic = (() => {
  const MAX_ROWS = 100;
  let absent = new Map();

  /** Formats the cost of a link or path as the commands do. A delay is one way. */
  function cost(value, unit) {
    if (value === undefined || value === null) return "?";
    const name = { "us": " ms", "kbit/s": " Mbit/s" }[unit];
    return name ? (Math.round(value / 100) / 10).toFixed(1) + name : (value / 1000).toFixed(3);
  }

  function roundTrip(micros) {
    if (micros === undefined || micros === null) return "an unknown round trip";
    return cost(micros, "us") + " round trip";
  }

  function bytes(count) {
    const units = ["B", "kB", "MB", "GB", "TB"];
    let value = count;
    let unit = 0;
    for (; value >= 1000 && unit < units.length - 1; unit++) value /= 1000;
    return (unit > 0 && value < 10 ? value.toFixed(1) : Math.round(value)) + " " + units[unit];
  }

  function age(ms) {
    const seconds = Math.max(0, Math.round(ms / 1000));
    if (seconds < 120) return seconds + " s";
    if (seconds < 7200) return Math.floor(seconds / 60) + " min";
    return seconds < 172800 ? Math.floor(seconds / 3600) + " h" : Math.floor(seconds / 86400) + " d";
  }

  const label = node => (node.name || node.id.slice(0, 8)) + (absent.has(node.id) ? ` (${absent.get(node.id)})` : "");

  function route(one) {
    const via = (one.relays ? "via " + one.relays.map(label).join(", ") : "direct") + (one.inStream ? " over TCP" : "");
    return one.rttMicros === undefined ? via : via + ", " + roundTrip(one.rttMicros);
  }

  const percent = share => (100 * share).toFixed(1) + " %";

  function rate(bytesPerSecond) {
    const kbits = bytesPerSecond * 8 / 1000;
    if (kbits > 0 && kbits < 1) return "< 1 kbit/s";
    return kbits < 1000 ? Math.round(kbits) + " kbit/s" : (kbits / 1000).toFixed(kbits < 100000 ? 1 : 0) + " Mbit/s";
  }

  /** Lists each kind of traffic with its value, one in a line. */
  const byTraffic = (values, text) => Object.entries(values).map(([traffic, value]) => traffic + " " + text(value)).join("\n") || "-";

  function measuredRow({ to, relays, tcp, udp, bytesPerSecond, chosen }) {
    const losses = [];
    const tcpLoss = Math.max(tcp.lossOut ?? -1, tcp.lossIn ?? -1);
    if (tcpLoss >= 0) losses.push("tcp " + percent(tcpLoss));
    if (udp.lossOut !== undefined) losses.push(`udp ${percent(udp.lossOut)} out, ${percent(udp.lossIn)} in`);
    const how = route({ relays, rttMicros: udp.rttMicros ?? tcp.rttMicros });
    return [label(to), how, losses.join("\n") || "-", byTraffic(bytesPerSecond, rate), byTraffic(chosen, reason => `(${reason})`)];
  }

  /** Fills the table of a section. Each cell repeats its heading, which narrow screens show beside it. */
  function fill(id, rows, total = rows.length, which = "newest") {
    const section = document.getElementById(id);
    const table = section.querySelector("table");
    const headings = [...table.tHead.rows[0].cells];
    const cell = (text, column) => Dom.make("td", { class: headings[column].className, "data-heading": headings[column].textContent }, text);
    Dom.update(table.tBodies[0], ...rows.map(texts => Dom.make("tr", { "data-key": texts[0] }, ...texts.map(cell))));
    table.hidden = rows.length === 0;
    section.querySelector(".none").hidden = rows.length > 0;
    Dom.update(section.querySelector(".count"), total > rows.length ? `${which} ${rows.length} of ${total}` : total || "");
  }

  function streamRow(stream) {
    const from = stream.fromName || (stream.role === "entry" ? stream.from : stream.from.slice(0, 8));
    const to = label(stream.to) + (stream.service ? ":" + stream.service : "") + (stream.protocol === "udp" ? "/udp" : "");
    const how = stream.role === "relay" ? "relayed here" : route(stream) + (stream.why?.length ? ` (reason: ${stream.why.join(", ")})` : "");
    return [from, to, how, bytes(stream.sentBytes), bytes(stream.receivedBytes), age(Contact.msSince(stream.since))];
  }

  /** Formats the ports of a rule, starting at the given port, as the configuration writes them. */
  function ports(rule, first) {
    return first + (rule.ports > 1 ? "-" + (first + rule.ports - 1) : "") + (rule.protocol === "udp" ? "/udp" : "");
  }

  const serves = (rule, stream) => stream.role === "exit" && (stream.protocol || "tcp") === rule.protocol
    && stream.service >= rule.service && stream.service < rule.service + rule.ports;

  function wayTo(target, ways) {
    const member = target.member.toLowerCase();
    return ways.find(one => one.to.name.toLowerCase() === member) || ways.find(one => one.to.id.startsWith(member));
  }

  function forwardRow(forward, streamWays, flows) {
    const ways = forward.protocol === "udp" ? flows.filter(flow => flow.role === "entry" && !flow.why.includes("pinned")) : streamWays;
    const known = [forward, ...forward.fallbacks].map(one => wayTo(one, ways)).filter(Boolean);
    const way = known.find(one => !absent.has(one.to.id));
    const pinned = forward.direct ? "direct only" : forward.overlay ? "over the links only" : forward.via && `via ${forward.via} only`;
    const how = pinned ? pinned : way ? route(way) : known.length ? "no route to " + label(known[0].to) : "not used recently";
    const targets = [forward, ...forward.fallbacks].map(one => one.member + ":" + ports(forward, one.service));
    return [forward.listen, targets.join(" or "), (way && targets.length > 1 ? label(way.to) + ": " : "") + how];
  }

  /** @param states the state of each member that is not alive, by its id; the routes through such a member outlast it */
  function show(carried, states) {
    absent = states;
    const open = [...carried.streams, ...carried.flows.map(flow => ({ ...flow, protocol: "udp" }))];
    fill("services", carried.services.map(one => [
      ports(one, one.service),
      one.at + (one.proxyProtocol ? " (PROXY protocol)" : ""),
      one.to.join(", "),
      open.filter(stream => serves(one, stream)).length,
    ]));
    const forwards = carried.forwards.map(one => forwardRow(one, carried.ways, carried.flows));
    if (carried.socks) forwards.push([carried.socks, "any member (SOCKS)", "best route"]);
    fill("forwards", forwards);
    const routes = carried.measured.filter(one => !absent.has(one.to.id));
    fill("routes", routes.slice(0, MAX_ROWS).map(measuredRow), routes.length, "first");
    const newest = open.sort((a, b) => b.number - a.number).slice(0, MAX_ROWS);
    fill("streams", newest.map(streamRow), open.length);
  }

  function showMessages({ topics, partners }) {
    const count = value => value.toLocaleString("en");
    fill("topics", topics.slice(0, MAX_ROWS).map(one =>
      [one.topic, one.from ?? "not listed", one.subscribers, count(one.published), count(one.delivered), count(one.refused)]), topics.length, "first");
    const busiest = [...partners].sort((a, b) => b.bytesIn + b.bytesOut - a.bytesIn - a.bytesOut).slice(0, MAX_ROWS);
    fill("partners", busiest.map(one =>
      [label(one) + (one.connected ? "" : " (not connected)"), bytes(one.bytesOut), bytes(one.bytesIn), bytes(one.queuedBytes)]), partners.length, "busiest");
  }

  return { show, showMessages, cost, roundTrip, rate, age };
})();
