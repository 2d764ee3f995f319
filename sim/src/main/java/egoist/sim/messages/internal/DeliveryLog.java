package egoist.sim.messages.internal;

import egoist.sim.group.internal.Membership;
import egoist.sim.measure.Measured;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * Measures the deliveries of a run's messages. Its driver reports events in order of time. It is not thread-safe.
 *
 * <p>A message is evaluated at its deadline and then forgotten. Its <em>receivers</em> are the peers other than its
 * source that were online from its publication until the deadline. Nothing before the end of the warm-up is measured.
 */
public final class DeliveryLog {
    /** The name of the measure that holds the mean time until the percentage in its {@code at} has a message. */
    public static final String CURVE = "messages-time-ms";

    /** The name of the measure that holds the share of the receivers to which messages were delivered. */
    public static final String DELIVERED = "messages-delivered-share";

    private static final int[] CURVE_PERCENTS = {5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100};
    private static final int[] PERCENTS = {50, 90, 99};
    private static final long OFFLINE = Long.MAX_VALUE;
    private static final int NOT_DELIVERED = -1;
    private static final int REPORTED = -2;

    /** What a peer's traffic for messages consists of. */
    public enum Sent {
        /** Chunks of messages, with their headers. */
        PAYLOAD,
        /** Notices, requests and everything else. */
        NOTICES
    }

    private record Id(int source, long incarnation, long number) implements Comparable<Id> {
        private static final Comparator<Id> ORDER = Comparator.comparingInt(Id::source)
                .thenComparingLong(Id::incarnation)
                .thenComparingLong(Id::number);

        @Override
        public int compareTo(Id other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param delays for each peer the microseconds until delivery, or a negative code */
    private record Open(Id id, long micros, int[] delays) {}

    /** The sums of one group of receivers, or of all. */
    private static final class Sums {
        final Histogram delays = new Histogram();
        long expected;
        long delivered;
        long freshBytes;
        long receivedBytes;
    }

    private final long warmupMicros;
    private final long deadlineMicros;
    private final String[] groupNames;
    private final int[] groupOf;
    private final long[] joinedMicros;
    private final ArrayDeque<Open> open = new ArrayDeque<>();
    private final TreeMap<Id, Open> byId = new TreeMap<>();

    private final Sums all = new Sums();
    private final Sums[] groups;
    private final Histogram[] reach = new Histogram[CURVE_PERCENTS.length];
    private final long[] sentBytes = new long[Sent.values().length];
    private long published;
    private long throttled;
    private long reported;
    private long expectedOfSurvivors;
    private long deliveredOfSurvivors;
    private long fetchedBytes;
    private int online;
    private double peerMicros;
    private long countedMicros;

    public DeliveryLog(int peers, Membership membership, long warmupMicros, long deadlineMicros) {
        this.warmupMicros = warmupMicros;
        this.deadlineMicros = deadlineMicros;
        this.groupNames =
                membership.isEmpty() ? new String[0] : membership.names().toArray(String[]::new);
        this.groupOf = new int[membership.isEmpty() ? 0 : peers];
        Arrays.setAll(groupOf, membership::of);
        this.groups = new Sums[groupNames.length];
        Arrays.setAll(groups, group -> new Sums());
        Arrays.setAll(reach, percent -> new Histogram());
        this.joinedMicros = new long[peers];
        Arrays.fill(joinedMicros, OFFLINE);
        this.countedMicros = warmupMicros;
    }

    /** Records that an incarnation of a peer has started. */
    public void joined(int peer, long micros) {
        advance(micros);
        online += joinedMicros[peer] == OFFLINE ? 1 : 0;
        joinedMicros[peer] = micros;
    }

    /** Records that a peer has left or crashed. */
    public void left(int peer, long micros) {
        advance(micros);
        online -= joinedMicros[peer] == OFFLINE ? 0 : 1;
        joinedMicros[peer] = OFFLINE;
    }

    /** Records a publication. It must precede the message's deliveries. */
    public void published(int source, long incarnation, long number, long micros) {
        advance(micros);
        if (micros >= warmupMicros) {
            Open message = new Open(new Id(source, incarnation, number), micros, new int[joinedMicros.length]);
            Arrays.fill(message.delays(), NOT_DELIVERED);
            open.add(message);
            byId.put(message.id(), message);
            published++;
        }
    }

    /** Records that a scheduled message was not published, because its source had to wait. */
    public void throttled(long micros) {
        throttled += micros >= warmupMicros ? 1 : 0;
    }

    /** Records that a message was handed to a peer's application. */
    public void delivered(int peer, int source, long incarnation, long number, long micros) {
        Open message = byId.get(new Id(source, incarnation, number));
        if (message != null && message.delays()[peer] < 0 && micros - message.micros() <= deadlineMicros) {
            message.delays()[peer] = (int) Math.max(0, micros - message.micros());
        }
    }

    /** Records that a peer reported the messages from {@code first} to before {@code end} as a gap. */
    public void missed(int peer, int source, long incarnation, long first, long end, long micros) {
        for (Open message : byId.subMap(new Id(source, incarnation, first), new Id(source, incarnation, end))
                .values()) {
            if (message.delays()[peer] < 0 && micros - message.micros() <= deadlineMicros) {
                message.delays()[peer] = REPORTED;
            }
        }
    }

    /**
     * Records content that arrived at a peer, without headers.
     *
     * @param fresh whether the peer lacked it
     * @param requested whether the peer had asked for it
     */
    public void received(int peer, long bytes, boolean fresh, boolean requested, long micros) {
        if (micros >= warmupMicros) {
            fetchedBytes += fresh && requested ? bytes : 0;
            count(all, bytes, fresh);
            if (groups.length > 0) {
                count(groups[groupOf[peer]], bytes, fresh);
            }
        }
    }

    private static void count(Sums sums, long bytes, boolean fresh) {
        sums.receivedBytes += bytes;
        sums.freshBytes += fresh ? bytes : 0;
    }

    /** Records traffic that a peer sent. */
    public void sent(Sent kind, long bytes, long micros) {
        sentBytes[kind.ordinal()] += micros >= warmupMicros ? bytes : 0;
    }

    private void advance(long micros) {
        while (!open.isEmpty() && open.getFirst().micros() + deadlineMicros < micros) {
            evaluate(open.remove());
        }
        if (micros > countedMicros) {
            peerMicros += (double) online * (micros - countedMicros);
            countedMicros = micros;
        }
    }

    private void evaluate(Open message) {
        byId.remove(message.id());
        int[] delays = message.delays();
        int receivers = 0;
        int delivered = 0;
        for (int peer = 0; peer < delays.length; peer++) {
            int delay = delays[peer];
            if (joinedMicros[peer] <= message.micros() && peer != message.id().source()) {
                receivers++;
                reported += delay == REPORTED ? 1 : 0;
                count(all, delay);
                if (groups.length > 0) {
                    count(groups[groupOf[peer]], delay);
                }
                if (delay >= 0) {
                    delays[delivered++] = delay;
                }
            }
        }
        if (receivers > 0 && joinedMicros[message.id().source()] <= message.micros()) {
            expectedOfSurvivors += receivers;
            deliveredOfSurvivors += delivered;
            Arrays.sort(delays, 0, delivered);
            for (int i = 0; i < reach.length; i++) {
                int rank = (int) Histogram.rank(CURVE_PERCENTS[i], receivers);
                reach[i].add(rank <= delivered ? delays[rank - 1] : (int) deadlineMicros);
            }
        }
    }

    private static void count(Sums sums, int delay) {
        sums.expected++;
        if (delay >= 0) {
            sums.delivered++;
            sums.delays.add(delay);
        }
    }

    /** Ends the log at the end of the run, and returns its measures. Those that do not apply are NaN. */
    public List<Measured> finish(long endMicros) {
        advance(endMicros);
        while (!open.isEmpty()) {
            evaluate(open.remove());
        }
        List<Measured> measures = new ArrayList<>();
        measures.add(new Measured("messages-published", "all", (double) published));
        measures.add(new Measured(DELIVERED, (double) all.delivered / all.expected));
        measures.add(new Measured(DELIVERED, "surviving-sources", (double) deliveredOfSurvivors / expectedOfSurvivors));
        measures.add(new Measured("messages-gap-share", "all", (double) reported / all.expected));
        for (int percent : PERCENTS) {
            Histogram times = reach[Arrays.binarySearch(CURVE_PERCENTS, percent)];
            measures.add(new Measured("messages-p" + percent + "-ms", times.meanMillis()));
            measures.add(new Measured("messages-p" + percent + "-ms", "median", times.millis(50)));
        }
        measures.add(new Measured("messages-copies", (double) all.receivedBytes / all.freshBytes));
        measures.add(new Measured("messages-fetched-share", (double) fetchedBytes / all.freshBytes));
        if (throttled > 0) {
            measures.add(new Measured("messages-throttled-share", (double) throttled / (throttled + published)));
        }
        addDelays(measures, "all", all);
        for (int i = 0; i < reach.length; i++) {
            measures.add(new Measured(CURVE, Integer.toString(CURVE_PERCENTS[i]), reach[i].meanMillis()));
        }
        for (Sent kind : Sent.values()) {
            double bitsPerSecond = (double) sentBytes[kind.ordinal()] * Byte.SIZE / (peerMicros / 1e6);
            measures.add(new Measured("messages-bits-per-s", kind.name().toLowerCase(Locale.ROOT), bitsPerSecond));
        }
        for (int group = 0; group < groups.length; group++) {
            Sums sums = groups[group];
            if (sums.expected > 0) {
                String at = "group-" + groupNames[group];
                measures.add(new Measured(DELIVERED, at, (double) sums.delivered / sums.expected));
                measures.add(new Measured("messages-copies", at, (double) sums.receivedBytes / sums.freshBytes));
                addDelays(measures, at, sums);
            }
        }
        return measures;
    }

    private static void addDelays(List<Measured> measures, String at, Sums sums) {
        for (int percent : PERCENTS) {
            measures.add(new Measured("messages-delivery-p" + percent + "-ms", at, sums.delays.millis(percent)));
        }
    }
}
