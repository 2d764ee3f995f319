// Runs libp2p nodes with GossipSub in one process. GossipSub has its defaults. rivals.py describes the commands.
// Usage: node gossipsub.mjs DIALS ADDRESS...
/* global console, performance, process, setTimeout, clearTimeout */
import { randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { gossipsub } from "@chainsafe/libp2p-gossipsub";
import { noise } from "@chainsafe/libp2p-noise";
import { yamux } from "@chainsafe/libp2p-yamux";
import { identify } from "@libp2p/identify";
import { tcp } from "@libp2p/tcp";
import { createLibp2p } from "libp2p";

// libp2p needs this function, which Node.js has only from version 22.
Promise.withResolvers ??= () => {
  const parts = {};
  parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return parts;
};

const TOPIC = "test";
const PATIENCE_MS = 30_000;
const [dials, ...addresses] = process.argv.slice(2);

let current = null;
const nodes = [];
for (const address of addresses) {
  const node = await createLibp2p({
    addresses: { listen: [`/ip4/${address}/tcp/4001`] },
    transports: [tcp({ dialOpts: { localAddress: address } })],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    // Its pings would wait behind large messages, time out, and close all connections of a source.
    connectionMonitor: { enabled: false },
    services: { identify: identify(), pubsub: gossipsub() },
  });
  node.services.pubsub.addEventListener("message", (event) => current?.arrived(event.detail));
  node.services.pubsub.subscribe(TOPIC);
  nodes.push(node);
}

// Each node dials random others that it is not yet connected to. The generator is MINSTD, so that runs are alike.
let seed = 1;
const linked = nodes.map((_, index) => new Set([index]));
const pairs = [];
nodes.forEach((node, index) => {
  for (let left = Number(dials); left > 0 && linked[index].size < nodes.length; ) {
    seed = (seed * 48_271) % 2_147_483_647;
    const other = seed % nodes.length;
    if (!linked[index].has(other)) {
      linked[index].add(other);
      linked[other].add(index);
      pairs.push([node, nodes[other]]);
      left--;
    }
  }
});

// Only a few handshakes run at a time, because many would compete for the core and time out.
async function dialAll() {
  for (let pair = pairs.pop(); pair; pair = pairs.pop()) {
    const dial = () => pair[0].dial(pair[1].getMultiaddrs());
    await dial().catch(dial).catch(dial);
  }
}
await Promise.all(Array.from({ length: 4 }, dialAll));

function spread(source, size) {
  const payload = randomBytes(size);
  return new Promise((resolve, reject) => {
    const times = [0];
    const began = performance.now();
    const timer = setTimeout(() => resolve(times), PATIENCE_MS);
    current = {
      arrived(message) {
        if (message.type === "signed" && payload.equals(message.data) && times.push(performance.now() - began) === nodes.length) {
          clearTimeout(timer);
          resolve(times);
        }
      },
    };
    nodes[source].services.pubsub.publish(TOPIC, payload).catch(reject);
  });
}

const mean = (count) => (nodes.reduce((sum, node) => sum + count(node), 0) / nodes.length).toFixed(1);

console.log("started");
for await (const line of createInterface({ input: process.stdin })) {
  const [command, source, size] = line.split(" ");
  if (command === "publish") {
    console.log(JSON.stringify(await spread(Number(source), Number(size))));
  } else {
    console.log(`${mean((node) => node.getPeers().length)} partners, ${mean((node) => node.services.pubsub.getMeshPeers(TOPIC).length)} in the mesh`);
  }
}
process.exit(0);
