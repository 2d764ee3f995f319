package egoist.node.stream.udp;

import java.nio.charset.StandardCharsets;

/** The set-up that the tests of flows share: a laptop that forwards a port to an echo service at a NAS. */
abstract class ModelFlows {
    static final int CLIENT = 40_000;
    static final byte[] TEXT = "PLAIN TEXT OF THE APPLICATION".getBytes(StandardCharsets.US_ASCII);

    final ModelWorld world = new ModelWorld();
    final ModelNode laptop = world.add("laptop");
    final ModelNode nas = world.add("nas");
    ModelNode.Forward forward = laptop.forward("nas:53");

    ModelFlows() {
        nas.services.add(53);
    }

    /** Adds a relay with these one-way delays to the laptop and to the NAS. */
    ModelNode relay(String name, int toLaptop, int toNas) {
        ModelNode relay = world.add(name);
        relay.relays = true;
        world.delay(relay, laptop, toLaptop);
        world.delay(relay, nas, toNas);
        return relay;
    }

    /** Begins a flow, and gives it the time to measure its routes. */
    void settle() {
        forward.send(CLIENT, TEXT);
        world.run(12_000);
    }

    /** Sends a datagram every 50 ms, and returns the longest time without an answer in milliseconds. */
    long longestGap(int durationMillis) {
        long longest = 0;
        long answeredMillis = world.millis();
        for (int elapsed = 0; elapsed < durationMillis; elapsed += 50) {
            int before = forward.answers(CLIENT).size();
            forward.send(CLIENT, TEXT);
            world.run(50);
            answeredMillis = forward.answers(CLIENT).size() > before ? world.millis() : answeredMillis;
            longest = Math.max(longest, world.millis() - answeredMillis);
        }
        return longest;
    }

    /** Returns the round-trip time of one datagram, rounded up to 10 ms. */
    long echoMillis() {
        world.run(1000);
        int before = forward.answers(CLIENT).size();
        forward.send(CLIENT, TEXT);
        return world.runUntil(() -> forward.answers(CLIENT).size() > before);
    }
}
