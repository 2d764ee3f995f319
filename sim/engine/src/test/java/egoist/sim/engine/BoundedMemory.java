package egoist.sim.engine;

import static org.junit.jupiter.api.Assertions.fail;

/**
 * Checks that the number of queued events stays bounded. The bound allows a few timers per peer and, for each pair of
 * peers, slightly more than the messages needed to check one peer that is suspected of having failed: two pings, three
 * requests that ask other peers to ping the suspect, and the resulting pings and replies. The bound is approached only
 * if nearly all peers are slow and suspect each other at once, which gives 13 messages per pair.
 */
final class BoundedMemory implements Invariant {
    private static final int WAKE_UPS = 8;
    private static final int MESSAGES = 20;

    @Override
    public void check(Simulator simulator, int peer) {
        long most = (long) MESSAGES * simulator.peers() * simulator.peers();
        long control = simulator.queue.size() - simulator.delivery.pendingMessages();
        if (control > WAKE_UPS * (simulator.peers() + 1L)
                || simulator.delivery.pendingMessages() > most
                || simulator.delivery.liveMessages() > most) {
            fail("at " + simulator.nowMicros() + " us " + control + " wake-ups, " + simulator.delivery.pendingMessages()
                    + " copies of " + simulator.delivery.liveMessages() + " messages pend among " + simulator.peers()
                    + " peers");
        }
    }
}
