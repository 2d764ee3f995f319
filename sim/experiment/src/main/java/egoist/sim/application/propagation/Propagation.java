package egoist.sim.application.propagation;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.application.Application;
import egoist.sim.application.ApplicationContext;
import egoist.sim.engine.Carriage;
import egoist.sim.group.Group;
import egoist.sim.group.Membership;
import egoist.sim.harness.RunningLinks;
import egoist.sim.measure.Measured;
import egoist.sim.measure.ReportedShares;
import egoist.sim.measure.WeightedSample;
import egoist.sim.measure.WeightedTimes;
import egoist.sim.messages.MessageLoad;
import egoist.sim.messages.MessagePlan;
import egoist.sim.messages.UnrepairedMessages;
import egoist.sim.network.transfer.Rates;
import egoist.sim.network.transfer.SendingKeys;
import egoist.sim.network.transfer.SendingSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a broadcast message takes to reach given percentages of the peers, which is the usual way to
 * compare blockchain and publish-subscribe overlays. Each peer forwards the message either to all its neighbours, or to
 * the peers that a forwarding algorithm such as gossip selects.
 *
 * <p>Peers can have different weights, for example by stake or mining power. A heavier peer publishes more often, and
 * counts for more among the receivers. If a peer has both stake and mining power, its weight is their product.
 *
 * <p>The time to reach a given percentage depends on which peer publishes, so its mean, median and 90th percentile over
 * the publishers are reported. The mean is also reported for a message of size zero, because the size can change which
 * overlay is best: a peer with many links spreads a small message quickly, but needs long to upload all copies of a
 * large one. For comparison with other simulators, the arrival times of all messages at all peers are also pooled, and
 * their quantiles are reported.
 *
 * @param relaying how peers forward the message, assuming equal uplinks
 * @param kbytes size of the message in kilobytes
 * @param uplinks upload bandwidths by location
 * @param exponential whether weights are exponentially distributed, like Perigee's hash power, instead of equal
 * @param sources number of messages, whose sources are drawn by weight; if at most this many peers have a weight, each
 *     sends one
 * @param quantiles the shares of the peers, in per cent, whose times are reported besides the usual ones
 * @param downlinks download bandwidths by location
 * @param slowStart whether connections start with TCP's initial window
 * @param rule the forwarding rule; null to forward as {@code relaying} says
 * @param without the group whose peers have failed; empty if none has
 */
@Value.Builder
public record Propagation(
        Relaying relaying,
        double kbytes,
        Uplinks uplinks,
        boolean exponential,
        int sources,
        List<Double> quantiles,
        Rates downlinks,
        boolean slowStart,
        @Nullable ForwardingRule rule,
        String without)
        implements Application {

    /** The name of the parameter that lets a group fail. */
    public static final String WITHOUT = "without";
    /** The parameters that a scenario can set for this application. */
    public static final List<Parameter> PARAMETERS = Stream.of(
                    List.of(
                            Parameter.duration(
                                    "validation", "50ms", "0s", "1h", "time before a peer forwards the message"),
                            Parameter.number(
                                    "message-kbytes",
                                    0.0,
                                    0,
                                    100_000,
                                    "size of the message in kilobytes; 0 for no transmission time")),
                    SendingKeys.PARAMETERS,
                    List.of(
                            Parameter.choice(
                                    "relay",
                                    "push",
                                    List.of("push", "announce"),
                                    "push: send the message; announce: send a notice first, then the message to the peers that"
                                            + " request it"),
                            Parameter.choice(
                                    "power",
                                    "uniform",
                                    List.of("uniform", "exponential"),
                                    "distribution of peer weights, which set how often a peer is a source and how much it counts"
                                            + " as a receiver"),
                            Parameter.integer(
                                    "sources",
                                    100,
                                    1,
                                    1_000,
                                    "number of messages; one from each peer if there are no more peers than this"),
                            Parameter.text(
                                    "quantiles",
                                    "",
                                    "shares of the peers whose times are reported besides 50, 90, 95 and 99 %, like \"33.3%, 67%\""),
                            Parameter.text(
                                    WITHOUT,
                                    "",
                                    "a group that has just failed, before any peer replaces a link; shares refer to the remaining peers")))
            .flatMap(List::stream)
            .toList();

    /**
     * Name of the measure that holds the mean time for a message to reach a given share of the peers. The measure's
     * {@code at} field is that share in per cent.
     */
    public static final String CURVE = "propagation-time-ms";

    private static final double[] SHARES = {50, 90, 95, 99};
    private static final double[] CURVE_SHARES = {5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 100};
    /** Mean of the exponentially distributed power. */
    private static final int MEAN_POWER = 1 << 16;

    private static final int MAX_POWER = 16 * MEAN_POWER - 1;

    public Propagation {
        quantiles = List.copyOf(quantiles);
    }

    /** Creates the application from a scenario's parameters. */
    public static Propagation of(Parameters parameters) {
        double kbytes = parameters.number("message-kbytes");
        SendingKeys sending = SendingKeys.of(parameters);
        Uplinks uplinks =
                new Uplinks(sending.uplinks().mbps(), sending.uplinks().named());
        Relaying relaying = new Relaying(
                parameters.micros("validation"),
                Uplinks.copyMicros(kbytes, uplinks.mbps()),
                sending.shared(),
                parameters.choice("relay").equals("announce"));
        return new Propagation(
                relaying,
                kbytes,
                uplinks,
                parameters.choice("power").equals("exponential"),
                parameters.integer("sources"),
                ReportedShares.parse(parameters.text("quantiles")),
                sending.downlinks(),
                sending.slowStart(),
                null,
                parameters.text(WITHOUT).strip());
    }

    /**
     * Returns the messages of a plan, which this application's engine spreads over uplinks that they share.
     *
     * @param overlays gives the overlay for a message by its time; the same object for as long as nothing changes
     * @param running the simulation that maintains the links; null if they are fixed
     */
    public static UnrepairedMessages underLoad(
            MessagePlan plan, LongFunction<ApplicationContext> overlays, @Nullable RunningLinks running) {
        return new LoadEngine(plan, overlays, running);
    }

    /** Returns why the pieces of a load among so many peers cannot be simulated, or an empty string. */
    public static String whyTooLarge(MessageLoad load, int peers) {
        Pieces pieces = load.rule().pieces();
        return pieces == null ? "" : PieceLimits.whyTooLarge(pieces, load.bytes(), peers);
    }

    /** Returns a copy in which peers forward by the given rule. */
    public Propagation withRule(ForwardingRule forwarding) {
        return new PropagationBuilder().from(this).rule(forwarding).build();
    }

    /** Returns the settings of the model of sending. */
    public SendingKeys sending() {
        return new SendingKeys(new Rates(uplinks.mbps(), uplinks.named()), downlinks, relaying.shared(), slowStart);
    }

    /**
     * Returns whether a forwarding rule, a limit on download bandwidth or slow start is set. Only then is the traffic
     * reported in detail.
     */
    boolean runsRule(List<Group> groups) {
        boolean limited = !downlinks.equals(Rates.UNLIMITED)
                || groups.stream().anyMatch(group -> !Double.isNaN(group.downlinkMbps()));
        return rule != null || (kbytes > 0 && (slowStart || limited));
    }

    /** Returns why the pieces of a message among so many peers cannot be simulated, or an empty string. */
    public String whyTooLarge(int peers) {
        Pieces pieces = rule == null ? null : rule.pieces();
        return pieces == null ? "" : PieceLimits.whyTooLarge(pieces, bytes(), peers);
    }

    private int bytes() {
        return (int) Math.round(kbytes * 1000);
    }

    /** Returns the overlay over which the messages spread. */
    ApplicationContext remaining(ApplicationContext whole) {
        return without.isEmpty() ? whole : whole.without(whole.groups().peers(without));
    }

    @Override
    public List<Measured> measure(ApplicationContext whole) {
        ApplicationContext context = remaining(whole);
        int[] present = context.present();
        double[] weights = weights(context);
        int[] senders = Arrays.stream(present).filter(peer -> weights[peer] > 0).toArray();
        if (senders.length == 0) {
            return List.of();
        }
        boolean all = senders.length <= sources;
        int[] from = sources(context, senders, weights);
        double[] sourceWeights = all ? weights : new double[0];
        PropagationResult[] results = spreads(context, from, true).toArray(PropagationResult[]::new);
        List<Measured> measured = new ArrayList<>(figures(results, present, weights, sourceWeights, quantiles));
        if (runsRule(context.groups().groups())) {
            measured.addAll(traffic(results, present.length, sourceWeights));
        }
        if (relaying.copyMicros() > 0) {
            results = spreads(context, from, false).toArray(PropagationResult[]::new);
            figures(results, present, weights, sourceWeights, quantiles).stream()
                    .filter(each ->
                            each.name().startsWith("propagation-p") && each.at().isEmpty())
                    .map(each -> new Measured(each.name(), "without-size", each.value()))
                    .forEach(measured::add);
        }
        return measured;
    }

    /** Returns the source of each message: all of {@code senders}, or a sample if there are too many. */
    int[] sources(ApplicationContext context, int[] senders, double[] weights) {
        return senders.length <= sources
                ? senders
                : WeightedSample.of(
                        senders, weights, context.stakes().length == 0, sources, new SplitMix64(context.seed() + 1));
    }

    /** Spreads a message from each source. Each is computed only when the stream reaches it. */
    Stream<PropagationResult> spreads(ApplicationContext context, int[] from, boolean withSize) {
        Carriage running = context.carriage();
        long startMicros = Math.max(context.atMicros(), running == null ? 0 : running.nowMicros());
        PropagationEngine engine = engine(context, withSize);
        return Arrays.stream(from).mapToObj(source -> engine.from(source, startMicros));
    }

    PropagationEngine engine(ApplicationContext context, boolean withSize) {
        Carriage links = Objects.requireNonNullElseGet(
                context.carriage(), () -> new FixedLinks(context.inDelay(), context.delays(), context.atMicros()));
        Membership groups = context.groups();
        int bytes = withSize ? bytes() : 0;
        SendingSettings settings =
                sending().settings(links.peers(), context.places(), groups::uplinkMbps, groups::downlinkMbps);
        Relaying own = relaying.withSilent(context.silent());
        if (rule != null) {
            Forwarder forwarder =
                    new RuleForwarder(context, rule, settings.uplinkMbps(), own.validationMicros(), bytes);
            return new PropagationEngine(links, forwarder, settings, own, bytes);
        }
        own = withSize
                ? own.at(uplinks.copyMicros(kbytes, links.peers(), context.places(), groups))
                : own.withoutSize();
        return new RelayForwarder(own, SendingOrder.random(context.seed()), source -> outburst(context, source))
                .engine(links, settings.downlinkMbps(), slowStart, bytes);
    }

    /** Returns the peers to which a source's policy sends besides its neighbours, and which the source can reach. */
    static int[] outburst(ApplicationContext context, int source) {
        return Arrays.stream(context.outbursts().apply(source))
                .filter(peer -> context.delays().cost(source, peer, context.atMicros()) != PathAlgebra.NO_LINK)
                .toArray();
    }

    /** Returns the weight of each peer, indexed by id. */
    double[] weights(ApplicationContext context) {
        double[] stakes = context.stakes();
        double[] weights = new double[context.peers()];
        SplitMix64 random = new SplitMix64(context.seed());
        for (int peer = 0; peer < weights.length; peer++) {
            long drawn = Math.round(-StrictMath.log(1 - random.nextDouble()) * MEAN_POWER);
            long power = exponential ? Math.max(1, Math.min(drawn, MAX_POWER)) : 1;
            weights[peer] = stakes.length == 0 ? power : power * stakes[peer];
        }
        return weights;
    }

    /**
     * Computes the reported measures from the arrival times of all messages.
     *
     * @param sourceWeights weight of each source's message, indexed by peer id; empty if all count equally
     * @param further the percentages to report besides the usual ones
     */
    static List<Measured> figures(
            PropagationResult[] results,
            int[] present,
            double[] weights,
            double[] sourceWeights,
            List<Double> further) {
        double[] shares = ReportedShares.union(SHARES, further);
        double[] curveShares = ReportedShares.union(CURVE_SHARES, further);
        double[] messageWeights = sourceWeights;
        if (sourceWeights.length == 0) {
            messageWeights = new double[weights.length];
            Arrays.fill(messageWeights, 1);
        }
        WeightedTimes[] bySource = new WeightedTimes[shares.length];
        for (int i = 0; i < bySource.length; i++) {
            bySource[i] = new WeightedTimes(messageWeights);
        }
        double[] means = new double[shares.length];
        double[] curve = new double[curveShares.length];
        WeightedTimes deliveries = new WeightedTimes(messageWeights);
        double copies = 0;
        double reached = 0;
        double messages = 0;
        for (PropagationResult result : results) {
            double count = messageWeights[result.source()];
            WeightedTimes arrivals = new WeightedTimes(weights);
            for (int peer : present) {
                long micros = result.arrivalMicros()[peer];
                arrivals.add(micros, peer);
                if (peer != result.source() && micros != PropagationResult.NEVER) {
                    deliveries.add(micros, result.source());
                }
            }
            for (int i = 0; i < shares.length; i++) {
                long micros = arrivals.of(shares[i]);
                bySource[i].add(micros, result.source());
                means[i] += count * millis(micros);
            }
            for (int i = 0; i < curve.length; i++) {
                curve[i] += count * millis(arrivals.of(curveShares[i]));
            }
            copies += count * result.copies() / result.pieces() / present.length;
            reached += count * arrivals.share();
            messages += count;
        }
        List<Measured> measured = new ArrayList<>();
        for (int i = 0; i < shares.length; i++) {
            String name = "propagation-p" + ReportedShares.text(shares[i]) + "-ms";
            measured.add(new Measured(name, means[i] / messages));
            measured.add(new Measured(name, "median-source", millis(bySource[i].of(50))));
            measured.add(new Measured(name, "slowest-tenth", millis(bySource[i].of(90))));
        }
        for (double share : shares) {
            measured.add(new Measured(
                    "propagation-delivery-p" + ReportedShares.text(share) + "-ms", millis(deliveries.of(share))));
        }
        measured.add(new Measured("propagation-copies", copies / messages));
        measured.add(new Measured("propagation-reached", reached / messages));
        for (int i = 0; i < curve.length; i++) {
            measured.add(new Measured(CURVE, ReportedShares.text(curveShares[i]), curve[i] / messages));
        }
        return measured;
    }

    /** Returns what is sent for a message, divided by the number of peers. */
    private List<Measured> traffic(PropagationResult[] results, int peers, double[] sourceWeights) {
        ToDoubleFunction<ToLongFunction<PropagationResult>> mean = count -> {
            double sum = 0;
            double total = 0;
            for (PropagationResult result : results) {
                double weight = sourceWeights.length == 0 ? 1 : sourceWeights[result.source()];
                sum += weight * count.applyAsLong(result);
                total += weight * peers;
            }
            return sum / total;
        };
        List<Measured> measured = new ArrayList<>();
        measured.add(new Measured("propagation-notices", mean.applyAsDouble(PropagationResult::notices)));
        measured.add(new Measured("propagation-requests", mean.applyAsDouble(PropagationResult::requests)));
        measured.add(new Measured("propagation-received-kbytes", mean.applyAsDouble(PropagationResult::bytes) / 1000));
        if (rule != null && rule.pieces() != null) {
            measured.add(
                    new Measured("propagation-cancellations", mean.applyAsDouble(PropagationResult::cancellations)));
            measured.add(new Measured(
                    "propagation-extra-connections", 2 * mean.applyAsDouble(PropagationResult::extraConnections)));
        }
        return measured;
    }

    static double millis(long micros) {
        return micros == PropagationResult.NEVER ? Double.NaN : micros / 1000.0;
    }
}
