package egoist.sim.experiment.estimate;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.messages.MessageLoad;
import egoist.sim.scenario.Scenario;
import java.util.stream.Stream;

/**
 * Roughly predicts how much CPU time and heap memory a simulation needs for the application messages that its peers
 * publish. {@link TimeEstimate} and {@link MemoryEstimate} add this prediction to their estimates for the overlay
 * itself.
 *
 * <p>The prediction depends on the size of the overlay, on the rate and size of the messages, and on whether peers
 * flood each message or receive only one copy of it. It is 0 if the scenario publishes no messages.
 */
final class MessageModel {
    /** The CPU time for one packet, from its sending to its effect. */
    private static final double PACKET_SECONDS = 4e-6;

    /** Notices are batched, so there are at most this many on a link in a second. */
    private static final double NOTICES_PER_SECOND = 10;

    /** Without repair, the CPU time for one copy of a piece or a chunk. */
    private static final double COPY_SECONDS = 7e-7;

    private static final double BYTES_PER_PIECE = 60;

    private static final double BYTES_PER_PEER = 2_000;
    private static final double BYTES_PER_LINK = 300;
    private static final double BYTES_PER_SOURCE = 400;
    private static final double BYTES_PER_SOURCE_AND_LINK = 70;
    private static final double BYTES_PER_STORED_MESSAGE = 200;

    private final MessageLoad load;
    private final boolean simulated;
    private final double peers;
    private final double links;
    private final double seconds;
    private final double messages;

    private MessageModel(Grid grid, Simulation simulation, MessageLoad load) {
        Scenario scenario = grid.scenario(simulation);
        this.load = load;
        this.peers = scenario.publishes() ? simulation.peers() : 0;
        this.simulated = scenario.simulated();
        this.links = grid.links(simulation);
        this.seconds =
                Math.max(0, scenario.timing().durationMicros() - load.deadlineMicros() - load.fromMicros()) / 1e6;
        this.messages = load.rate() * seconds;
    }

    /** Returns the time on one core. */
    static double seconds(Grid grid, Simulation simulation) {
        return classes(grid, simulation).mapToDouble(MessageModel::classSeconds).sum();
    }

    /** Returns the peak live heap. */
    static long bytes(Grid grid, Simulation simulation) {
        return classes(grid, simulation).mapToLong(MessageModel::classBytes).sum();
    }

    private static Stream<MessageModel> classes(Grid grid, Simulation simulation) {
        return grid.scenario(simulation).messages().published().values().stream()
                .map(load -> new MessageModel(grid, simulation, load));
    }

    /** A rule that knows the overlay or sends directly is assumed to send one copy, and any other to flood. */
    private double classSeconds() {
        double chunks = Math.ceil((double) load.bytes() / ForwardingRule.CHUNK_BYTES);
        if (!load.repair()) {
            Pieces cut = load.rule().pieces();
            double copies = load.rule().needsOverlay() || (cut != null && cut.direct()) ? 1 : links;
            double parts = load.rule().forwardsChunks() ? Math.max(chunks, pieces()) : pieces();
            return messages * peers * (parts * copies + links) * COPY_SECONDS;
        }
        double pieces = messages * chunks * (load.rule().needsOverlay() ? 1 : links);
        double notices = links * Math.min(2 * messages, NOTICES_PER_SECOND * seconds);
        return peers * (pieces + notices) * PACKET_SECONDS;
    }

    private int pieces() {
        Pieces cut = load.rule().pieces();
        return cut == null ? 1 : cut.total(load.bytes());
    }

    private long classBytes() {
        double measured = Math.min(messages, load.rate() * load.deadlineMicros() / 1e6);
        if (!load.repair()) {
            // Messages are assumed to spread within a second. A game need not keep them until their deadline.
            double inFlight = Math.min(messages, 1 + load.rate());
            return (long)
                    (peers * (inFlight * pieces() * BYTES_PER_PIECE + (simulated ? measured : 0) * Integer.BYTES));
        }
        double sources = Math.min(Math.min(load.sources(), peers), messages);
        double retained = Math.min(messages, load.rate() * load.limits().retentionMicros() / 1e6);
        double stored =
                Math.min(retained, (double) load.limits().totalBytes() / DisseminationLimits.charge(load.bytes()));
        return (long) (peers
                * (BYTES_PER_PEER
                        + BYTES_PER_LINK * links
                        + sources * (BYTES_PER_SOURCE + BYTES_PER_SOURCE_AND_LINK * links)
                        + stored * BYTES_PER_STORED_MESSAGE
                        + measured * Integer.BYTES));
    }
}
