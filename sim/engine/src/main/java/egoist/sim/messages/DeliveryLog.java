package egoist.sim.messages;

import egoist.sim.group.Membership;
import egoist.sim.measure.Measured;
import egoist.sim.measure.ReportedShares;
import egoist.sim.measure.WeightedTimes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how reliably and how fast the messages that peers publish during a simulation are delivered. The caller
 * reports publications, deliveries, joins and departures in order of time. Nothing is measured during the simulation's
 * warm-up. Not thread-safe.
 *
 * <p>Each message has a deadline. At that deadline, this class counts the subscribers that have received the message,
 * and then forgets the message. A subscriber is expected to receive a message if it did not publish the message and was
 * online from the publication until the deadline.
 */
public final class DeliveryLog {
    /** The name of the measure that holds the mean time until the percentage in its {@code at} has a message. */
    public static final String CURVE = "messages-time-ms";

    /** The name of the measure that holds the share of the receivers that got a message. Skipped messages reach nobody. */
    public static final String DELIVERED = "messages-delivered-share";

    /**
     * The name of the measure that marks a time as a lower bound. It holds the share of the messages that count with
     * their deadline in that time, and its {@code at} is the time's name and {@code at}, as in {@code messages-p90-ms:p99}.
     */
    public static final String CUT_OFF = "messages-cut-off-share";

    /** Like {@link #CUT_OFF}, for the messages that missed their deadline and that a mean time leaves out. */
    public static final String LOST = "messages-lost-share";

    /**
     * The greatest share of lost messages that a mean time leaves out, because their deadline would outweigh all real
     * times. Beyond it, the time of the rest would say little.
     */
    public static final double FEW_LOST = 0.05;

    /** The name of the measure that holds the traffic of the busiest uplink, as a share of its rate. */
    public static final String BUSIEST = "messages-busiest-uplink-share";

    /** The name of the measure that holds the share of the scheduled messages whose source had to wait. */
    public static final String THROTTLED = "messages-throttled-share";

    /** The name of the measure that holds the share of the scheduled messages for which every source was offline or paused. */
    public static final String SOURCE_DOWN = "messages-source-down-share";

    /** The value for {@code hops} which means that a copy has crossed one link more than the sender's copy had. */
    public static final int NEXT_HOP = -1;

    private static final double[] CURVE_PERCENTS = {5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100};
    private static final double[] PERCENTS = {50, 90, 99};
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

    /**
     * @param number its place among the measured messages
     * @param delays for each peer the microseconds until delivery, or a negative code
     * @param senders for each peer the sender of its latest useful copy; empty unless rows are written
     * @param hops the number of links that this copy has crossed
     */
    private record Open(Id id, long number, long micros, int[] delays, int[] senders, int[] hops) {}

    /** The sums of one group of peers, or of all. */
    private static final class Sums {
        final TimeHistogram delays = new TimeHistogram();
        /** For each of the log's percentages, the times until so many receivers had the messages of these sources. */
        final TimeHistogram[] sent;
        /** The times until so many of these receivers had a message. */
        final TimeHistogram[] received;

        long expected;
        long delivered;
        long freshBytes;
        long receivedBytes;

        Sums(int percentages) {
            this.sent = histograms(percentages);
            this.received = histograms(percentages);
        }

        /** Returns the bytes that these peers received, divided by the bytes that the subscribers among them needed. */
        double copies() {
            return freshBytes == 0 ? Double.NaN : (double) receivedBytes / freshBytes;
        }
    }

    private final long warmupMicros;
    private final long deadlineMicros;
    private final long publishingEndMicros;
    private final double[] percents;
    private final double[] curvePercents;
    private final double[] weights;
    private final BitSet subscribers = new BitSet();
    private final String[] groupNames;
    private final int[] groupOf;
    private final long[] joinedMicros;
    private final ArrayDeque<Open> open = new ArrayDeque<>();
    private final TreeMap<Id, Open> byId = new TreeMap<>();

    private final Sums all = new Sums(0);
    private final Sums[] groups;
    private final TimeHistogram[] reach;
    private final PeerBytes peerBytes;
    /** A simulation that writes rows has no checkpoints. */
    private final transient @Nullable DeliveryRows rows;

    private final long measuredMicros;
    /** The numbers of messages that had receivers, and that reached them all. */
    private long wanted;

    private long complete;
    private long published;
    private long throttled;
    private long sourceDown;
    private double expected;
    private double delivered;
    private double reported;
    private double expectedOfSurvivors;
    private double deliveredOfSurvivors;
    private long fetchedBytes;
    private int online;
    /** The time that peers were online while measured messages were being published. */
    private double peerMicros;

    private long countedMicros;

    DeliveryLog(
            MessageLoad load,
            double[] weights,
            double[] uplinkMbps,
            IntPredicate subscribes,
            Membership membership,
            long warmupMicros,
            long durationMicros,
            @Nullable DeliveryRows rows) {
        this.rows = rows;
        this.peerBytes = PeerBytes.none(uplinkMbps);
        int peers = weights.length;
        this.weights = weights;
        IntStream.range(0, peers).filter(subscribes).forEach(subscribers::set);
        this.warmupMicros = warmupMicros;
        this.deadlineMicros = load.deadlineMicros();
        this.publishingEndMicros = durationMicros - deadlineMicros;
        this.percents = ReportedShares.union(PERCENTS, load.quantiles());
        this.curvePercents = ReportedShares.union(CURVE_PERCENTS, load.quantiles());
        this.groupNames =
                membership.isEmpty() ? new String[0] : membership.names().toArray(String[]::new);
        this.groupOf = new int[membership.isEmpty() ? 0 : peers];
        Arrays.setAll(groupOf, membership::of);
        this.groups = new Sums[groupNames.length];
        Arrays.setAll(groups, group -> new Sums(percents.length));
        this.reach = histograms(curvePercents.length);
        this.joinedMicros = new long[peers];
        Arrays.fill(joinedMicros, OFFLINE);
        this.countedMicros = Math.max(warmupMicros, load.fromMicros());
        this.measuredMicros = publishingEndMicros - countedMicros;
    }

    private static TimeHistogram[] histograms(int count) {
        return Stream.generate(TimeHistogram::new).limit(count).toArray(TimeHistogram[]::new);
    }

    /** Records that a peer has started or restarted. */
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
            int traced = rows == null ? 0 : weights.length;
            Id id = new Id(source, incarnation, number);
            Open message = new Open(id, published, micros, new int[weights.length], new int[traced], new int[traced]);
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

    /** Records that a scheduled message was not published, because every source was offline or paused. */
    public void sourceDown(long micros) {
        sourceDown += micros >= warmupMicros ? 1 : 0;
    }

    /** Records that a message was handed to a peer's application. */
    public void delivered(int peer, int source, long incarnation, long number, long micros) {
        Open message = byId.get(new Id(source, incarnation, number));
        if (message != null && message.delays()[peer] < 0 && micros - message.micros() <= deadlineMicros) {
            message.delays()[peer] = (int) Math.max(0, micros - message.micros());
        }
    }

    /**
     * Records which peer sent a useful copy of a message. Call this method before recording the message's delivery.
     *
     * @param hops the number of links that the copy has crossed, or {@link #NEXT_HOP}
     */
    public void relayed(int peer, int source, long incarnation, long number, int sender, int hops) {
        Open message = rows == null ? null : byId.get(new Id(source, incarnation, number));
        if (message != null && message.delays()[peer] < 0) {
            message.senders()[peer] = sender;
            message.hops()[peer] = hops == NEXT_HOP ? message.hops()[sender] + 1 : hops;
        }
    }

    /** Records that nothing more happens to a message and that no peer leaves, so that it need not wait for its deadline. */
    public void settled(int source, long incarnation, long number) {
        byId.remove(new Id(source, incarnation, number));
        while (!open.isEmpty() && !byId.containsKey(open.getFirst().id())) {
            evaluate(open.remove());
        }
    }

    /**
     * Records that a peer reported the messages from {@code first} to before {@code end} to its subscribers as missed.
     */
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
            boolean needed = fresh && subscribers.get(peer);
            fetchedBytes += needed && requested ? bytes : 0;
            peerBytes.received()[peer] += bytes;
            peerBytes.needed()[peer] += needed ? bytes : 0;
            count(all, bytes, needed);
            if (groups.length > 0) {
                count(groups[groupOf[peer]], bytes, needed);
            }
        }
    }

    private static void count(Sums sums, long bytes, boolean fresh) {
        sums.receivedBytes += bytes;
        sums.freshBytes += fresh ? bytes : 0;
    }

    /** Records traffic that a peer sent. */
    public void sent(int peer, Sent kind, long bytes, long micros) {
        peerBytes.sent(kind)[peer] += micros >= warmupMicros ? bytes : 0;
    }

    private void advance(long micros) {
        while (!open.isEmpty() && open.getFirst().micros() + deadlineMicros < micros) {
            evaluate(open.remove());
        }
        long until = Math.min(micros, publishingEndMicros);
        if (until > countedMicros) {
            peerMicros += (double) online * (until - countedMicros);
            countedMicros = until;
        }
    }

    private void evaluate(Open message) {
        byId.remove(message.id());
        int source = message.id().source();
        boolean survived = joinedMicros[source] <= message.micros();
        WeightedTimes times = new WeightedTimes(weights);
        WeightedTimes[] byGroup = new WeightedTimes[groups.length];
        Arrays.setAll(byGroup, group -> new WeightedTimes(weights));
        String row = rows == null ? "" : rows.message(message.number(), message.micros(), source, !survived);
        long expectedBefore = all.expected;
        long missedBefore = all.expected - all.delivered;
        for (int peer = 0; peer < weights.length; peer++) {
            int delay = message.delays()[peer];
            if (joinedMicros[peer] <= message.micros() && peer != source && subscribers.get(peer)) {
                expected += weights[peer];
                delivered += delay >= 0 ? weights[peer] : 0;
                reported += delay == REPORTED ? weights[peer] : 0;
                expectedOfSurvivors += survived ? weights[peer] : 0;
                deliveredOfSurvivors += survived && delay >= 0 ? weights[peer] : 0;
                long micros = delay >= 0 ? delay : deadlineMicros;
                count(all, delay);
                times.add(micros, peer);
                if (rows != null) {
                    rows.delivery(row, peer, message.senders()[peer], message.hops()[peer], delay);
                }
                if (groups.length > 0) {
                    count(groups[groupOf[peer]], delay);
                    byGroup[groupOf[peer]].add(micros, peer);
                }
            }
        }
        if (all.expected > expectedBefore) {
            wanted++;
            complete += all.expected - all.delivered == missedBefore ? 1 : 0;
        }
        if (survived) {
            add(reach, curvePercents, times);
            for (int group = 0; group < groups.length; group++) {
                add(groups[group].received, percents, byGroup[group]);
            }
            if (groups.length > 0) {
                add(groups[groupOf[source]].sent, percents, times);
            }
        }
    }

    /** Adds the time until each percentage of some receivers had a message, unless they have no weight. */
    private static void add(TimeHistogram[] sums, double[] percents, WeightedTimes times) {
        for (int i = 0; i < sums.length && times.share() > 0; i++) {
            sums[i].add((int) times.of(percents[i]));
        }
    }

    private static void count(Sums sums, int delay) {
        sums.expected++;
        if (delay >= 0) {
            sums.delivered++;
            sums.delays.add(delay);
        }
    }

    /**
     * Ends the log at the end of the run, and returns its measures. Those that do not apply are NaN.
     *
     * <p>In the reported percentages, each subscriber counts with its weight, such as its stake in a blockchain. Only
     * the share of delivered messages that is reported for each group of peers is unweighted.
     */
    public List<Measured> finish(long endMicros) {
        advance(endMicros);
        while (!open.isEmpty()) {
            evaluate(open.remove());
        }
        List<Measured> measures = new ArrayList<>();
        measures.add(new Measured("messages-published", "all", (double) published));
        measures.add(new Measured(DELIVERED, ofScheduled(delivered / expected)));
        measures.add(
                new Measured(DELIVERED, "surviving-sources", ofScheduled(deliveredOfSurvivors / expectedOfSurvivors)));
        measures.add(new Measured("messages-gap-share", "all", reported / expected));
        for (double percent : percents) {
            TimeHistogram times = reach[Arrays.binarySearch(curvePercents, percent)];
            addMean(measures, name("", percent), "", times);
            addTime(measures, new Measured(name("", percent), "median", times.millis(50)), times, 0.5);
            addTime(measures, new Measured(name("", percent), "p99", times.millis(99)), times, 0.01);
        }
        measures.add(new Measured("messages-copies", all.copies()));
        measures.add(new Measured("messages-fetched-share", (double) fetchedBytes / all.freshBytes));
        double scheduled = (double) published + throttled + sourceDown;
        if (throttled > 0) {
            measures.add(new Measured(THROTTLED, throttled / scheduled));
        }
        if (sourceDown > 0) {
            measures.add(new Measured(SOURCE_DOWN, sourceDown / scheduled));
        }
        addDelays(measures, "all", all);
        for (int i = 0; i < reach.length; i++) {
            addMean(measures, CURVE, ReportedShares.text(curvePercents[i]), reach[i]);
        }
        for (Sent kind : Sent.values()) {
            double bitsPerSecond = (double) Arrays.stream(peerBytes.sent(kind)).sum() * Byte.SIZE / (peerMicros / 1e6);
            measures.add(new Measured("messages-bits-per-s", kind.name().toLowerCase(Locale.ROOT), bitsPerSecond));
        }
        for (int group = 0; group < groups.length; group++) {
            Sums sums = groups[group];
            String at = "group-" + groupNames[group];
            if (sums.expected > 0) {
                measures.add(new Measured(DELIVERED, at, ofScheduled((double) sums.delivered / sums.expected)));
                measures.add(new Measured("messages-copies", at, sums.copies()));
                addDelays(measures, at, sums);
            }
            for (int i = 0; i < percents.length; i++) {
                addGroupTime(measures, name("", percents[i]), at, sums.sent[i]);
                addGroupTime(measures, name("reception-", percents[i]), at, sums.received[i]);
            }
        }
        measures.add(new Measured("messages-complete-share", ofScheduled((double) complete / wanted)));
        measures.add(new Measured(BUSIEST, peerBytes.busiestMicros() / measuredMicros));
        for (int peer = 0; rows != null && peer < weights.length; peer++) {
            rows.peer(peer, groups.length == 0 ? "" : groupNames[groupOf[peer]], weights[peer], peerBytes);
        }
        return measures;
    }

    private void addGroupTime(List<Measured> measures, String name, String at, TimeHistogram times) {
        if (!Double.isNaN(times.meanMillis())) {
            addMean(measures, name, at, times);
        }
    }

    /** Converts a share of the published messages to a share of all that were due. */
    private double ofScheduled(double share) {
        long skipped = throttled + sourceDown;
        return skipped == 0 ? share : published == 0 ? 0 : share * published / (published + skipped);
    }

    /** Returns the mean time of the messages that arrived, given the mean in which the lost share counts with its deadline. */
    public static double withoutLost(double mean, double lost, double deadline) {
        return (mean - lost * deadline) / (1 - lost);
    }

    private void addMean(List<Measured> measures, String name, String at, TimeHistogram times) {
        double lost = times.shareAt(deadlineMicros);
        if (lost > 0 && lost <= FEW_LOST) {
            measures.add(new Measured(name, at, withoutLost(times.meanMillis(), lost, deadlineMicros / 1e3)));
            measures.add(new Measured(LOST, name + (at.isEmpty() ? "" : ":" + at), lost));
        } else {
            addTime(measures, new Measured(name, at, times.meanMillis()), times, 0);
        }
    }

    /** @param harmless the share of the messages that can be cut off without affecting the time */
    private void addTime(List<Measured> measures, Measured time, TimeHistogram times, double harmless) {
        measures.add(time);
        double share = times.shareAt(deadlineMicros);
        if (share > harmless) {
            measures.add(new Measured(CUT_OFF, time.name() + (time.at().isEmpty() ? "" : ":" + time.at()), share));
        }
    }

    private void addDelays(List<Measured> measures, String at, Sums sums) {
        for (double percent : percents) {
            measures.add(new Measured(name("delivery-", percent), at, sums.delays.millis(percent)));
        }
    }

    private static String name(String kind, double percent) {
        return "messages-" + kind + "p" + ReportedShares.text(percent) + "-ms";
    }
}
