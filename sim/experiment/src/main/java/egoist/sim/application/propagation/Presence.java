package egoist.sim.application.propagation;

import egoist.sim.engine.Carriage;
import egoist.sim.harness.RunningLinks;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Tracks which peers are online while broadcast messages spread through a simulated overlay. A peer that goes offline
 * forgets the messages that were published until then. It neither receives nor forwards those messages when it returns.
 */
final class Presence {
    private final BitSet online = new BitSet();
    private final long[] leftMicros;

    Presence(int peers) {
        this.leftMicros = new long[peers];
        Arrays.fill(leftMicros, -1);
    }

    void joined(int peer) {
        online.set(peer);
    }

    void left(int peer, long micros) {
        online.clear(peer);
        leftMicros[peer] = micros;
    }

    /**
     * Returns the links as seen by a message that is published at the given time.
     *
     * @param resent whether lost packets are sent again
     */
    Carriage links(RunningLinks running, long beginMicros, boolean resent) {
        return new Carriage() {
            @Override
            public int peers() {
                return leftMicros.length;
            }

            @Override
            public long nowMicros() {
                return beginMicros;
            }

            @Override
            public int[] neighbours(int peer, long atMicros) {
                return isOnline(peer, atMicros) ? running.neighbours(peer) : new int[0];
            }

            @Override
            public long delayMicros(int from, int to, long atMicros) {
                return isOnline(from, atMicros) && isOnline(to, atMicros)
                        ? running.delayMicros(from, to, atMicros, resent)
                        : LOST;
            }

            @Override
            public boolean isOnline(int peer, long atMicros) {
                return online.get(peer) && leftMicros[peer] < beginMicros;
            }
        };
    }
}
