package egoist.node.transport.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.monitor.MixedMetrics;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.LinkDisputes;
import java.util.stream.IntStream;

/**
 * Replaces the link costs in a received link-state announcement if the announcing node uses another metric than this
 * node, such as bandwidth instead of delay. The links get a fixed substitute cost, so that no part of this node reads a
 * number in the wrong unit. A member that states no metric is assumed to use the same as this node.
 */
record ForeignCosts(String metric, Directory directory) {
    /** Keeps the links, which hold the overlay together, and the signed bytes, which are forwarded. */
    Announcement removeFrom(Announcement received) {
        Announcement.Signed signed = received.signed();
        if (signed == null || metricOf(signed, received.origin()).equals(metric)) {
            return received;
        }
        int[] neighbours = new int[received.degree()];
        int[] costs = new int[neighbours.length];
        boolean[] donated = new boolean[neighbours.length];
        int standIn = MixedMetrics.standInCost(metric);
        for (int i = 0; i < neighbours.length; i++) {
            neighbours[i] = received.neighbour(i);
            costs[i] = standIn;
            donated[i] = received.donated(i);
        }
        int[] denied = IntStream.range(0, received.objections())
                .filter(i -> received.objectedCost(i) == LinkDisputes.DENIED)
                .map(received::objectedOwner)
                .toArray();
        return new Announcement(
                        received.origin(),
                        received.epoch(),
                        received.sequence(),
                        received.departed(),
                        neighbours,
                        costs,
                        donated,
                        denied,
                        new int[denied.length])
                .with(received.leaving())
                .as(signed);
    }

    /** Reads the metric from the announcement, because the origin's record may belong to an earlier or later run. */
    private String metricOf(Announcement.Signed signed, int origin) {
        try {
            String named = egoist.protocol.wire.Announcement.parseFrom(signed.payload())
                    .getMetric();
            if (!named.isEmpty()) {
                return named;
            }
            KnownNode node = directory.record(origin);
            return node != null && node.links() != null ? "delay" : metric;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the codec has decoded these bytes", e);
        }
    }
}
