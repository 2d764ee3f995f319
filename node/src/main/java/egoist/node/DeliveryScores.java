package egoist.node;

import egoist.node.driver.internal.PacketObserver;
import egoist.protocol.forwarding.internal.Packet;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.internal.ArrivalLog;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Records how early each partner brings published messages, for a policy that scores its neighbours by that. While the
 * overlay carries no messages, such a policy estimates the times from the link state instead, unless it reads silence. Thread-safe.
 */
final class DeliveryScores implements PacketObserver {
    /** The time after the last message at which the policy returns to its estimates. */
    private static final long QUIET_MICROS = 600_000_000;

    private final LongSupplier micros;
    private final boolean readsSilence;
    private final ArrivalLog arrivals = new ArrivalLog();
    private Wiring neighbours = Wiring.EMPTY;
    private OptionalLong latestMicros = OptionalLong.empty();

    DeliveryScores(LongSupplier micros, boolean readsSilence) {
        this.micros = micros;
        this.readsSilence = readsSilence;
    }

    @Override
    public synchronized void received(int from, Packet packet) {
        OptionalLong message = ArrivalLog.messageIn(packet, 0);
        if (message.isPresent()) {
            latestMicros = OptionalLong.of(micros.getAsLong());
            arrivals.add(from, message.getAsLong(), latestMicros.getAsLong());
        }
    }

    /** Forgets the messages so far if there is a new neighbour, which had no chance to deliver them. */
    synchronized void follow(Wiring wiring) {
        if (wiring.linksNotIn(neighbours) > 0) {
            arrivals.skipAll();
        }
        neighbours = wiring;
    }

    /** Returns the problem with the arrivals since the last decision, or unchanged if the policy is to estimate them. */
    synchronized WiringProblem addTo(WiringProblem problem, int[] partners) {
        long now = micros.getAsLong();
        boolean quiet = latestMicros.isEmpty() || now - latestMicros.getAsLong() > QUIET_MICROS;
        return quiet && !readsSilence ? problem : arrivals.addTo(problem, partners, now);
    }
}
