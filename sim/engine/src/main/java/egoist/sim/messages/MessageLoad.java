package egoist.sim.messages;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.measure.ReportedShares;
import egoist.sim.network.transfer.SendingKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The settings of a scenario's block {@code messages:}, which makes peers publish application messages during a
 * simulation. They give the rate and size of the messages, who publishes and subscribes, and how messages are
 * forwarded. A scenario's setting {@code speed-up} is a factor by which its events happen faster, so that the
 * simulation can be shorter. In this record, the rate is already multiplied by that factor, and the time at which
 * publishing starts is already divided by it.
 *
 * @param rate the messages per second of all sources together; 0 if none are published
 * @param bytes the size of each message
 * @param sources the greatest number of peers that publish
 * @param sourceGroup the group from which the sources are drawn; empty for all peers
 * @param subscribers the share of the peers of {@code subscriberGroup} that want the messages
 * @param subscriberGroup the group from which the subscribers are drawn; empty for all peers
 * @param even whether the times between messages are equal, instead of exponentially distributed
 * @param fromMicros the time at which publishing starts
 * @param deadlineMicros the time within which a delivery counts
 * @param validationMicros the time from the arrival of a message or a chunk until it is forwarded
 * @param quantiles the shares of the receivers, in per cent, whose times are reported besides the usual ones
 * @param repair whether peers run the code of real nodes, instead of only the rule
 * @param deliveries whether each delivery is written to a file
 * @param classes the classes of messages by name, in the order written. If there are any, they replace this load
 */
@Value.Builder
public record MessageLoad(
        double rate,
        int bytes,
        int sources,
        String sourceGroup,
        double subscribers,
        String subscriberGroup,
        boolean even,
        long fromMicros,
        long deadlineMicros,
        long validationMicros,
        List<Double> quantiles,
        ForwardingRule rule,
        DisseminationLimits limits,
        SendingKeys sending,
        boolean repair,
        boolean deliveries,
        Map<String, MessageLoad> classes) {

    /** The name of the block. */
    public static final String KEY = "messages";

    /** The size of the largest message that nodes spread, in kilobytes. */
    public static final int MAX_REPAIRED_KBYTES = 4_194;

    /** The keys that hold for all classes. */
    public static final List<Parameter> COMMON = Stream.concat(
                    Stream.of(
                            Parameter.flag(
                                    "repair",
                                    true,
                                    "true: peers run the code of real nodes, which fetches what a rule misses; false: the rule runs alone"),
                            Parameter.flag(
                                    "deliveries",
                                    false,
                                    "whether to write each delivery and each peer's bytes to deliveries.csv.gz and traffic.csv.gz")),
                    SendingKeys.PARAMETERS.stream())
            .toList();

    private static final double BYTES_PER_KBYTE = 1e3;

    /** The keys of the block, except {@code forwarding} and {@code classes}. */
    public static final List<Parameter> PARAMETERS = Stream.concat(
                    Stream.of(
                            Parameter.number(
                                    "rate", 0.0, 0, 100_000, "messages per second of all sources together; 0 for none"),
                            Parameter.number(
                                    "kbytes",
                                    1.0,
                                    0.001,
                                    100_000,
                                    "size of a message in kilobytes; with repair, at most " + MAX_REPAIRED_KBYTES),
                            Parameter.integer(
                                    "sources",
                                    100,
                                    1,
                                    1_000_000,
                                    "number of random peers that publish; all peers if there are no more than this"),
                            Parameter.text(
                                    "source-group",
                                    "",
                                    "the group from which the sources are drawn; all peers by default"),
                            Parameter.share(
                                    "subscribers",
                                    1.0,
                                    "share of the peers that want the messages, drawn at random; only they count as receivers"),
                            Parameter.text(
                                    "subscriber-group",
                                    "",
                                    "the group from which the subscribers are drawn; all peers by default"),
                            Parameter.choice(
                                    "spacing",
                                    "random",
                                    List.of("random", "even"),
                                    "random: the messages are a Poisson process; even: the times between them are equal"),
                            Parameter.duration(
                                    "from",
                                    "0s",
                                    "0s",
                                    "10000d",
                                    "time at which publishing starts; messages during the warm-up are not measured"),
                            Parameter.duration(
                                    "deadline",
                                    "30s",
                                    "1ms",
                                    "30m",
                                    "time within which a delivery counts; publishing stops this long before the end"),
                            Parameter.duration(
                                    "retention",
                                    "60s",
                                    "1s",
                                    "1h",
                                    "how long a peer keeps a message; without repair, at least until the deadline"),
                            Parameter.duration(
                                    "validation", "0s", "0s", "10s", "time before a peer forwards a message"),
                            Parameter.text(
                                    "quantiles",
                                    "",
                                    "shares of the receivers whose times are reported besides 50, 90 and 99 %, like \"33.3%, 67%\"")),
                    COMMON.stream())
            .toList();

    /** No messages. */
    public static final MessageLoad NONE = of(
            Parameters.defaults(PARAMETERS),
            ForwardingRules.registry().get(ForwardingRules.DEFAULT).create(Map.of()),
            1);

    /** Reads a load without classes. */
    public static MessageLoad of(Parameters values, ForwardingRule rule, double speedUp) {
        return of(values, rule, speedUp, Map.of());
    }

    /**
     * Reads the values of {@link #PARAMETERS}.
     *
     * @param speedUp multiplies the rate and divides the start
     * @throws IllegalArgumentException if a list of rates or quantiles is malformed
     */
    public static MessageLoad of(
            Parameters values, ForwardingRule rule, double speedUp, Map<String, MessageLoad> classes) {
        DisseminationLimits usual = DisseminationLimits.DEFAULT;
        return new MessageLoad(
                values.number("rate") * speedUp,
                (int) Math.round(values.number("kbytes") * BYTES_PER_KBYTE),
                values.integer("sources"),
                values.text("source-group"),
                values.number("subscribers"),
                values.text("subscriber-group"),
                values.choice("spacing").equals("even"),
                (long) (values.micros("from") / speedUp),
                values.micros("deadline"),
                values.micros("validation"),
                ReportedShares.parse(values.text("quantiles")),
                rule,
                new DisseminationLimits(
                        values.micros("retention"), usual.sourceBytes(), usual.totalBytes(), usual.bytesPerSecond()),
                SendingKeys.of(values),
                values.flag("repair"),
                values.flag("deliveries"),
                classes);
    }

    /** Returns a copy in which a function has replaced the rule of this load and of each class. */
    public MessageLoad withRules(UnaryOperator<ForwardingRule> change) {
        Map<String, MessageLoad> changed = new LinkedHashMap<>(classes);
        changed.replaceAll((name, load) -> load.withRules(change));
        return new MessageLoadBuilder()
                .from(this)
                .rule(change.apply(rule))
                .classes(changed)
                .build();
    }

    /** Returns whether any messages are published. */
    public boolean publishes() {
        return !published().isEmpty();
    }

    /** Returns the classes whose rate is not 0, by name. A load without classes is one class with the empty name. */
    public Map<String, MessageLoad> published() {
        Map<String, MessageLoad> published = new LinkedHashMap<>(classes.isEmpty() ? Map.of("", this) : classes);
        published.values().removeIf(load -> load.rate == 0);
        return published;
    }
}
