package egoist.sim.application.propagation;

import egoist.sim.application.ApplicationContext;
import egoist.sim.group.Membership;
import egoist.sim.measure.Measured;
import egoist.sim.measure.ReportedShares;
import egoist.sim.measure.WeightedTimes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures broadcast times separately for each group of peers that a scenario defines. For each group, it reports how
 * fast the group's messages reach all peers, and how fast the messages of all peers reach the group. The senders are
 * sampled separately in each group, so that a small group is measured as precisely as a large one.
 */
public final class GroupTimes {
    private static final double[] USUAL_SHARES = {50, 90};

    /** The shares of the peers whose times are measured, in per cent and ascending. */
    private final double[] shares;

    private final Membership groups;
    private final int[] present;
    private final double[] weights;
    /** By group, the messages that its peers sent. */
    private final Mean[] sent;
    /** By group, the arrivals of all messages at its peers. */
    private final Mean[] received;

    /**
     * Accumulates, for each percentage in {@link #shares}, the weighted mean time until a message has reached that
     * percentage of a set of peers.
     */
    private final class Mean {
        private final double[] sums = new double[shares.length];
        private double messages;
        private double missed;

        void add(WeightedTimes arrivals, double weight) {
            for (int i = 0; i < shares.length; i++) {
                sums[i] += weight * Propagation.millis(arrivals.of(shares[i]));
            }
            messages += weight;
            missed += weight * (1 - arrivals.share());
        }

        double millis(double share) {
            return sums[Arrays.binarySearch(shares, share)] / messages;
        }

        Times times() {
            return new Times(millis(50), millis(90));
        }
    }

    /**
     * The mean times until 50 % and 90 % of the receivers, by weight, have a message; NaN if some message never
     * reaches so many.
     */
    public record Times(double p50Millis, double p90Millis) {}

    /** Floods messages from the peers of each group. */
    public GroupTimes(Propagation propagation, ApplicationContext whole) {
        ApplicationContext context = propagation.remaining(whole);
        this.shares = ReportedShares.union(USUAL_SHARES, propagation.quantiles());
        this.groups = context.groups();
        this.present = context.present();
        this.weights = propagation.weights(context);
        int count = groups.groups().size();
        this.sent = IntStream.range(0, count).mapToObj(group -> new Mean()).toArray(Mean[]::new);
        this.received = IntStream.range(0, count).mapToObj(group -> new Mean()).toArray(Mean[]::new);
        int[][] sources = new int[count][];
        // The weight of each message of a group whose sources are drawn; NaN if each peer sends one.
        double[] drawnWeight = new double[count];
        for (int group = 0; group < count; group++) {
            int own = group;
            int[] senders = Arrays.stream(present)
                    .filter(peer -> groups.of(peer) == own && weights[peer] > 0)
                    .toArray();
            sources[group] = propagation.sources(context, senders, weights);
            double total =
                    Arrays.stream(senders).mapToDouble(peer -> weights[peer]).sum();
            drawnWeight[group] = sources[group].length < senders.length ? total / sources[group].length : Double.NaN;
        }
        int[] from = Arrays.stream(sources).flatMapToInt(Arrays::stream).toArray();
        propagation.spreads(context, from, true).forEachOrdered(result -> {
            double drawn = drawnWeight[groups.of(result.source())];
            add(result, Double.isNaN(drawn) ? weights[result.source()] : drawn);
        });
    }

    private void add(PropagationResult result, double weight) {
        WeightedTimes all = new WeightedTimes(weights);
        WeightedTimes[] byGroup = new WeightedTimes[received.length];
        Arrays.setAll(byGroup, group -> new WeightedTimes(weights));
        for (int peer : present) {
            all.add(result.arrivalMicros()[peer], peer);
            byGroup[groups.of(peer)].add(result.arrivalMicros()[peer], peer);
        }
        sent[groups.of(result.source())].add(all, weight);
        for (int group = 0; group < received.length; group++) {
            received[group].add(byGroup[group], weight);
        }
    }

    /**
     * Returns the times of each group that has peers as measures, whose {@code at} field is {@code group-NAME}.
     *
     * @param withUsual whether to include the times that {@link #sent} and {@link #received} return
     */
    public List<Measured> measures(boolean withUsual) {
        List<Measured> measured = new ArrayList<>();
        for (int group = 0; group < sent.length; group++) {
            String at = "group-" + groups.names().get(group);
            for (double share : groups.ids(group).length == 0 ? new double[0] : shares) {
                if (withUsual || Arrays.binarySearch(USUAL_SHARES, share) < 0) {
                    String quantile = "-p" + ReportedShares.text(share) + "-ms";
                    measured.add(new Measured("propagation" + quantile, at, sent[group].millis(share)));
                    measured.add(new Measured("reception" + quantile, at, received[group].millis(share)));
                }
            }
        }
        return measured;
    }

    /** Returns, for each group, the share of the receivers that messages never reached. Shares of 0 are omitted. */
    public List<Measured> missed() {
        List<Measured> measured = new ArrayList<>();
        for (int group = 0; group < sent.length; group++) {
            String at = "group-" + groups.names().get(group);
            measured.add(new Measured("propagation-missed-share", at, sent[group].missed / sent[group].messages));
            measured.add(new Measured("reception-missed-share", at, received[group].missed / received[group].messages));
        }
        return measured.stream().filter(share -> share.value() > 0).toList();
    }

    /** Returns how fast the messages of a group's peers reach all peers. */
    public Times sent(int group) {
        return sent[group].times();
    }

    /** Returns how fast the messages of all peers reach a group's peers. */
    public Times received(int group) {
        return received[group].times();
    }
}
