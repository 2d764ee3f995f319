"use strict";
/* Asks the node, and marks the whole page as stale while the node does not answer. */
/* global Dom */
window.Contact = (() => {
  /** With the pause between two requests, a hung node is noticed within 15 s. */
  const TIMEOUT_MS = 8000;
  /** Data also grow old without a failed request, while the browser's machine sleeps. */
  const MAX_AGE_MS = 14000;
  /** The machine of a node that has ended refuses a connection at once, or within 2 s on Windows. */
  const REFUSAL_MS = 4000;
  const element = id => document.getElementById(id);

  let answeredAt = null;
  let failure = "";
  let nodeAheadMs = 0;

  async function request(path) {
    const began = performance.now();
    // A relative URL would inherit a proxy's login from the page's address, and fetch refuses such URLs.
    return fetch(new URL(path, location.origin + location.pathname), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) })
      .catch(error => Promise.reject(Object.assign(error, { refused: performance.now() - began < REFUSAL_MS })));
  }

  async function ask(path) {
    const response = await request(path);
    if (!response.ok) throw new Error(path + ": " + response.status);
    if (response.headers.has("Date")) nodeAheadMs = Date.parse(response.headers.get("Date")) - Date.now();
    return response.json();
  }

  /** Returns the milliseconds since a time that the node has given. The browser's own clock may differ from the node's. */
  const msSince = time => Date.now() + nodeAheadMs - new Date(time);

  /** Returns what is wrong with a node that still serves its last state; empty if nothing is. */
  async function illness() {
    const response = await request("healthz");
    return response.ok ? "" : "this node does not work: " + (await response.text()).trim();
  }

  function say(kind, text) {
    element("state").className = "state " + kind;
    Dom.fill("state", text);
  }

  function show() {
    const stale = failure !== "" || (answeredAt !== null && Date.now() - answeredAt > MAX_AGE_MS);
    document.body.classList.toggle("stale", stale);
    element("staleNotice").hidden = !stale;
    if (!stale) return;
    say("lost", failure || "waiting for this node");
    const since = new Date(answeredAt);
    Dom.fill("staleNotice", answeredAt === null ? "No current data. The page keeps asking."
      : `No current data. What you see is ${window.Traffic.age(Date.now() - answeredAt)} old, from ${since.toLocaleTimeString([], { hourCycle: "h23" })}. The page keeps asking.`);
  }

  function answered(status) {
    answeredAt = Date.now();
    failure = "";
    say(status.ready ? "ready" : "waiting", status.ready ? "ready" : status.notReady);
    show();
  }

  function failed(why) {
    failure = why;
    show();
  }

  /** Tells from the error of a request whether the node has ended or hangs. */
  const silence = error => error.refused ? "this node has stopped, or cannot be reached" : "this node does not answer";

  setInterval(show, 1000);
  return { ask, msSince, illness, answered, failed, silence };
})();
