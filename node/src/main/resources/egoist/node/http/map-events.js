"use strict";
/* The list of events, in plain words. */
window.EventList = (() => {
  const MAX_EVENTS = 200;
  const PROBLEMS = ["warning", "rejected", "connect-failed", "link-lost", "member-gone", "not-ready"];

  /** By the kind of event, what happened with a member or address. The detail of the other kinds is a whole sentence. */
  const WORDS = {
    "started": () => "this node started",
    "ready": () => "this node is ready",
    "not-ready": () => "this node is not ready",
    "left": () => "this node left the overlay",
    "rewired": () => "this node changed its links",
    "member-joined": other => other + " joined",
    "member-gone": (other, reason) => `${other} ${GONE[reason] ?? "is gone"}`,
    "link-opened": other => "this node opened a link to " + other,
    "link-closed": other => `the link to ${other} was closed`,
    "link-lost": other => `the link to ${other} was lost`,
    "in-link-opened": other => other + " opened a link to this node",
    "in-link-closed": other => `the link from ${other} ended`,
    "way": other => "route with " + other,
    "rejected": other => "this node rejected input" + (other && " from " + other),
    "connect-failed": other => "this node could not connect to " + other,
    "resolved": () => "a problem has passed",
  };

  const GONE = { "departure": "left the overlay", "timeout": "stopped answering", "denied": "is no longer admitted" };

  /** An unexpected error names Java's classes and methods. They stay in the event's tooltip. */
  const JAVA_ERROR = /\b([a-z]\w*\.)+[A-Z][\w$]*(Exception|Error)\b.*/s;

  /** Why a link changed, as far as the node knows. */
  const CAUSES = {
    "start": "it had none",
    "choice": "its policy chose so",
    "ring": "the ring that keeps all members connected changed",
    "eviction": "the other end closed it",
    "departure": "one end is leaving",
    "crash": "one end crashed",
    "timeout": "no answer came in time",
  };

  function sentence({ kind, reason, detail, text }, about) {
    if (!(kind in WORDS)) return detail ? (about && about + ": ") + detail : text;
    const why = detail ?? (kind === "member-gone" ? "" : CAUSES[reason]);
    return WORDS[kind](about, reason) + (why ? ": " + why : "");
  }

  /** Adds an event. A problem that repeats replaces its earlier line, and is counted. */
  function add(event) {
    const list = document.getElementById("events");
    // Strangers connect from another port each time.
    const about = event.kind === "rejected" ? event.name.replace(/:\d+$/, "") : event.name;
    const item = Object.assign(document.createElement("li"), { className: event.kind, title: event.text });
    const clock = new Date(event.at).toLocaleTimeString([], { hourCycle: "h23" });
    const words = sentence(event, about).replace(JAVA_ERROR, "an unexpected error occurred, which the node's log describes");
    item.append(Object.assign(document.createElement("time"), { dateTime: event.at, textContent: clock }), " " + words);
    if (event.lost?.length) item.classList.add(event.gained?.length ? "swap" : "loss");
    if (PROBLEMS.includes(event.kind) && event.reason !== "departure") {
      item.classList.add("problem");
      item.dataset.group = [event.kind, event.reason, about, event.kind === "warning" || !about ? event.detail : ""].join("\n");
      const before = [...list.children].find(other => other.dataset.group === item.dataset.group);
      item.dataset.count = before ? Number(before.dataset.count) + 1 : 1;
      if (before) {
        before.remove();
        item.append(" ", Object.assign(document.createElement("span"), { className: "repeats", textContent: item.dataset.count + " times" }));
      }
    }
    list.prepend(item);
    while (list.children.length > MAX_EVENTS) list.lastChild.remove();
  }

  return { add };
})();
