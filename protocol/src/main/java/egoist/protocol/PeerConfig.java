package egoist.protocol;

import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;

/**
 * All settings of one {@code Peer}: how many links it may have, the policy that chooses them, the metric that measures
 * them, and the protocol's timers and limits. Users write the timers and limits in the {@code protocol:} section of a
 * simulation scenario or of a node's configuration file. {@link #parameters()} lists the keys of that section.
 *
 * <p>Where the original EGOIST client had a constant for a setting, that constant is the default. The comment of each
 * such setting gives the constant's name in parentheses.
 *
 * @param degree k, the number of links a peer may have
 * @param policy chooses these links; the simulator or node runs it when the peer calls {@link Environment#solve}
 * @param metric defines the cost of a link
 * @param preference how much the path to each destination counts in the peer's cost
 * @param ring the circular order of the peers, for policies that link peers in a ring
 * @param bias the operator's preferences for or against individual peers
 */
@Value.Builder
public record PeerConfig(
        int degree,
        WiringPolicy policy,
        Metric metric,
        Preference preference,
        Joining joining,
        Probing probing,
        Partnership partnership,
        Announcing announcing,
        Rewiring rewiring,
        Auditing auditing,
        Coordinates coordinates,
        Trying trying,
        RingOrder ring,
        LinkBias.Source bias,
        Viewing viewing) {

    /**
     * Settings for a peer's knowledge of the members.
     *
     * @param partial whether it knows only a sample of them
     * @param size number of members in that sample
     * @param shuffleMicros interval between the exchanges that keep the sample random; 0 for no {@linkplain #hasUpkeep upkeep}
     * @param speedUp the factor by which a scenario has shortened all periods, and so multiplied the traffic per second
     */
    public record Viewing(boolean partial, int size, long shuffleMicros, double speedUp) {
        private static Viewing of(Parameters protocol) {
            return new Viewing(
                    protocol.choice("view").equals("partial"),
                    protocol.integer("view-size"),
                    protocol.choice("upkeep").equals("none") ? 0 : protocol.micros("shuffle"),
                    1);
        }

        /** Returns false if a link is only an entry in its peer's table, and the peer sends little but its policy's letters. */
        public boolean hasUpkeep() {
            return shuffleMicros > 0;
        }
    }

    /**
     * Settings for joining and leaving.
     *
     * @param bootDelayMicros time from the first reply to the first links, used to measure some members (BOOT_DELAY
     *     500)
     * @param contacts peers to send join requests to: {@link Bootstrap#ID}, or any member
     * @param retryMicros initial pause between join requests; doubles up to {@code retryMaxMicros}
     * @param drainMicros time that a leaving peer keeps forwarding while others find new paths; 0 for none
     */
    public record Joining(
            List<Integer> contacts, long bootDelayMicros, long retryMicros, long retryMaxMicros, long drainMicros) {}

    /**
     * Settings for pings and failure detection.
     *
     * @param periodMicros period in which every member is pinged once (PING_PERIOD 35); 0 for never
     * @param timeoutMicros time after which an unanswered ping counts as lost (PING_TIMEOUT 3)
     * @param linkMicros interval between the pings that measure loss on each out-link; 0 for none
     * @param limit maximum number of members pinged per period, in rotation; 0 for all
     * @param burst maximum number of extra pings per second, for new members and retries
     * @param smoothing weight of the newest sample in a link cost
     * @param indirect number of neighbours asked to ping a suspected member; 0 for none
     * @param patience maximum multiplier for timeouts while this peer itself is slow; 1 disables this
     * @param ignoreNoise whether to repeat a late ping before counting it, and to ignore cost differences within the
     *     measurement noise
     * @param distantMembers whether a member that only neighbours or links reach counts as distant and is pinged
     *     rarely; otherwise it is suspected again every few seconds
     * @param smoothingReset whether, with {@code ignoreNoise}, a sample that is below the link's cost by more than the
     *     noise restarts the moving average
     * @param steadyCosts whether, with {@code ignoreNoise}, decisions and announcements keep using a link's cost until
     *     the moving average has moved by more than the noise
     */
    public record Probing(
            long periodMicros,
            long timeoutMicros,
            long linkMicros,
            int limit,
            int burst,
            double smoothing,
            int indirect,
            int patience,
            boolean ignoreNoise,
            boolean distantMembers,
            boolean smoothingReset,
            boolean steadyCosts) {}

    /**
     * Settings for maintaining links.
     *
     * @param keepAliveMicros interval between keep-alives on a link; 0 for none, so that only pings check links
     * @param donatedMicros interval between keep-alives on a donated link
     * @param misses number of missing keep-alives after which a neighbour is pinged
     * @param maxInLinks maximum number of links accepted from other peers
     */
    public record Partnership(long keepAliveMicros, long donatedMicros, int misses, int maxInLinks) {}

    /** When a peer announces its links. */
    public enum Announce {
        /**
         * The peer announces its links when they change, at a limited rate, and repeats unchanged links at long
         * intervals.
         */
        ON_CHANGE,
        /** The peer announces its links at a fixed interval, which the paper calls T_announce. */
        PERIODIC
    }

    /** The directions in which announcements travel along links. */
    public enum Flooding {
        /** Announcements are forwarded over out-links and in-links to all linked peers except the sender. */
        BOTH,
        /**
         * Announcements are forwarded over all out-links and no in-links, as in the original client. This includes any
         * link back to the sender, which that client could not identify.
         */
        OUT
    }

    /**
     * Settings for announcing and flooding links.
     *
     * @param periodMicros T_announce, with {@link Announce#PERIODIC}
     * @param intervalMicros with {@link Announce#ON_CHANGE}, the time after which one more announcement is allowed
     * @param burst with {@link Announce#ON_CHANGE}, the maximum number of announcements without a pause
     * @param refreshMicros with {@link Announce#ON_CHANGE}, the time after which unchanged links are announced again
     *     (ERASE_HASH 300)
     * @param change fraction by which a link cost must change to be announced; the change must also exceed the noise
     * @param pacingMicros time for which announcements are collected to be forwarded together; 0 forwards each at once
     * @param expiryMicros time without an announcement after which an origin is forgotten
     * @param checkMicros interval between checks for expired origins (REMOVE_PERIOD 50)
     * @param sync whether neighbours compare databases and fetch missing announcements
     * @param twoWay whether the far end of a link may deny the link or report a higher cost than announced
     */
    public record Announcing(
            Announce when,
            Flooding flooding,
            long periodMicros,
            long intervalMicros,
            int burst,
            long refreshMicros,
            double change,
            long pacingMicros,
            long expiryMicros,
            long checkMicros,
            boolean sync,
            boolean twoWay) {}

    /** When a lost link is replaced (EGOIST, CoNEXT 2008, section 3.3). */
    public enum Repair {
        /**
         * A lost link is replaced in the next rewiring epoch. Links that are donated to keep the overlay connected are
         * always replaced at once.
         */
        DELAYED,
        /** A lost link is replaced at once. */
        IMMEDIATE
    }

    /**
     * Settings for rewiring.
     *
     * @param epochMicros T, the time from one rewiring to the next (REWIRING_PERIOD 60); 0 for never
     * @param orphansForAll whether every deciding peer gives priority to peers without in-links, as the papers' cost
     *     function requires; otherwise one neighbour does
     * @param epochJitter maximum fraction by which an epoch is randomly lengthened or shortened
     * @param decisionPauseMicros initial pause after three decisions between epochs; 0 for none
     * @param retriesLinks whether a peer without other candidates repeats failed link requests, with the pauses of
     *     {@link Joining}
     */
    public record Rewiring(
            long epochMicros,
            Repair repair,
            boolean orphansForAll,
            double epochJitter,
            long decisionPauseMicros,
            boolean retriesLinks) {}

    /** How announced link costs are checked (EGOIST, CoNEXT 2008, section 3.4). */
    public enum Audit {
        /**
         * There is no audit. An announced cost is checked only by the objections of the link's receiving end, if
         * {@link Announcing#twoWay} allows them.
         */
        NONE,
        /**
         * An announced cost is compared with the cost that the link's receiving end measured, whether that is higher
         * or lower. {@link egoist.protocol.overlay.LinkAudit} decides which end is believed.
         */
        FAR_END,
        /** An announced cost is compared with the delay that network coordinates predict. */
        COORDINATES;

        /**
         * Returns the method of checking announced link costs that has this name in a configuration file, or
         * {@link #NONE} if no method has that name.
         */
        public static Audit of(String name) {
            return switch (name) {
                case "far-end" -> FAR_END;
                case "coordinates" -> COORDINATES;
                default -> NONE;
            };
        }
    }

    /**
     * Settings for checking announced costs.
     *
     * @param tolerance factor by which an announced cost may be too high or too low without being disputed
     */
    public record Auditing(Audit audit, double tolerance) {}

    /**
     * Settings for network coordinates.
     *
     * @param decides whether wirings are chosen by predicted delays; open links are still announced with measured ones
     * @param filter number of candidates per decision, half of them the nearest by coordinates and half random; 0 for
     *     all members
     */
    public record Coordinates(boolean decides, int filter) {}

    /**
     * Settings for testing paths end to end.
     *
     * @param intervalMicros interval between tests; 0 for never
     * @param memoryMicros how long the cost found by tests replaces a link's announced cost
     */
    public record Trying(long intervalMicros, long memoryMicros) {}

    /**
     * Returns whether peers test paths. This requires the delay metric, because a test measures when a probe arrives.
     */
    public boolean triesPaths() {
        return trying.intervalMicros > 0 && metric.name().equals("delay");
    }

    /**
     * Returns whether peers measure loss on their out-links. This requires the delay metric, because loss is counted
     * as added delay.
     */
    public boolean watchesLoss() {
        return probing.linkMicros > 0 && metric.name().equals("delay");
    }

    /**
     * Returns whether peers repeat an unusually late ping before counting it, and treat link costs that differ by less
     * than the measurement noise as equal. This applies only to the delay metric.
     */
    public boolean ignoresNoise() {
        return probing.ignoreNoise && metric.name().equals("delay");
    }

    /**
     * Returns whether each peer maintains and announces a network coordinate, a position from which its delay to other
     * peers can be predicted.
     */
    public boolean keepsCoordinates() {
        return coordinates.decides || coordinates.filter > 0 || auditing.audit == Audit.COORDINATES;
    }

    /**
     * Returns whether each peer checks the links that others claim to have to it and announces those that it disputes,
     * and whether peers take such disputes into account when they compute paths.
     */
    public boolean hearsFarEnds() {
        return announcing.twoWay || auditing.audit == Audit.FAR_END;
    }

    /** Returns a copy with a different degree (the number of links that a peer may have). */
    public PeerConfig withDegree(int k) {
        return withPolicy(policy, k);
    }

    /** Returns a copy with a different policy and degree. */
    public PeerConfig withPolicy(WiringPolicy other, int k) {
        return withPolicy(other, k, partnership);
    }

    /** Returns a copy with a different policy, degree and settings for maintaining links. */
    public PeerConfig withPolicy(WiringPolicy other, int k, Partnership partners) {
        return new PeerConfigBuilder()
                .from(this)
                .degree(k)
                .policy(other)
                .partnership(partners)
                .build();
    }

    /** Returns a copy with other weights of targets. */
    public PeerConfig withPreference(Preference other) {
        return new PeerConfigBuilder().from(this).preference(other).build();
    }

    /** Returns a copy with different settings for checking the link costs that other peers announce. */
    public PeerConfig withAuditing(Auditing other) {
        return new PeerConfigBuilder().from(this).auditing(other).build();
    }

    /** Returns a copy with a different circular order of the peers, which policies use to build rings of links. */
    public PeerConfig withRing(RingOrder order) {
        return with(joining, order, bias);
    }

    /** Returns a copy that knows the factor by which its periods have been shortened. */
    public PeerConfig withSpeedUp(double factor) {
        return new PeerConfigBuilder()
                .from(this)
                .viewing(new Viewing(viewing.partial, viewing.size, viewing.shuffleMicros, factor))
                .build();
    }

    /** Returns a copy with the operator's link preferences. */
    public PeerConfig withBias(LinkBias.Source source) {
        return with(joining, ring, source);
    }

    private PeerConfig with(Joining asking, RingOrder order, LinkBias.Source source) {
        return new PeerConfigBuilder()
                .from(this)
                .joining(asking)
                .ring(order)
                .bias(source)
                .build();
    }

    /** Returns the keys of the {@code protocol:} block. */
    public static List<Parameter> parameters() {
        return ProtocolKeys.all();
    }

    /**
     * Returns the keys whose default on a real node differs from that in {@link #parameters()}, with the node's
     * values. A node repairs links at once and tests what others announce, unlike the peers of the papers.
     */
    public static Map<String, String> nodeDefaults() {
        return ProtocolKeys.NODE_DEFAULTS;
    }

    /**
     * Builds a configuration from a {@code protocol:} block and the settings that are given outside it.
     *
     * @throws IllegalArgumentException if values conflict; the message names their keys
     */
    public static PeerConfig from(
            Parameters protocol, int degree, WiringPolicy policy, Metric metric, Preference preference) {
        if (degree < 1) {
            throw new RefusalException("k must be at least 1, not " + degree);
        }
        Joining joining = new Joining(
                List.of(Bootstrap.ID),
                protocol.micros("boot-delay"),
                protocol.micros("join-retry"),
                protocol.micros("join-retry-max"),
                protocol.micros("drain"));
        Probing probing = new Probing(
                protocol.micros("ping"),
                protocol.micros("ping-timeout"),
                protocol.micros("link-ping"),
                protocol.integer("ping-limit"),
                protocol.integer("ping-burst"),
                protocol.number("smoothing"),
                protocol.integer("indirect-probes"),
                protocol.integer("patience"),
                protocol.flag("ignore-noise"),
                protocol.flag("distant-members"),
                protocol.flag("smoothing-reset"),
                protocol.flag("steady-costs"));
        if (probing.periodMicros > 0 && probing.timeoutMicros > probing.periodMicros) {
            throw new ConflictException("'ping-timeout' must not be longer than 'ping'", "ping-timeout", "ping");
        }
        Partnership partnership = new Partnership(
                protocol.micros("keep-alive"),
                protocol.micros("keep-alive-donated"),
                protocol.integer("keep-alive-misses"),
                protocol.integer("max-in-links"));
        Rewiring rewiring = new Rewiring(
                protocol.micros("epoch"),
                protocol.choice("repair").equals("immediate") ? Repair.IMMEDIATE : Repair.DELAYED,
                protocol.choice("orphans").equals("all"),
                protocol.number("epoch-jitter"),
                protocol.micros("decision-pause"),
                protocol.flag("retry-links"));
        return new PeerConfig(
                degree,
                policy,
                metric,
                preference,
                joining,
                probing,
                partnership,
                announcing(protocol),
                rewiring,
                new Auditing(Audit.of(protocol.choice("audit")), protocol.number("audit-tolerance")),
                coordinates(protocol, metric),
                new Trying(protocol.micros("path-probe"), protocol.micros("path-memory")),
                RingOrder.BY_ID,
                LinkBias.Source.NOBODY,
                Viewing.of(protocol));
    }

    private static Coordinates coordinates(Parameters protocol, Metric metric) {
        Coordinates coordinates =
                new Coordinates(protocol.choice("source").equals("coordinates"), protocol.integer("filter"));
        if ((coordinates.decides || coordinates.filter > 0) && !metric.name().equals("delay")) {
            String key = coordinates.decides ? "source" : "filter";
            throw new ConflictException("'" + key + "' needs the metric delay: coordinates predict only delays", key);
        }
        return coordinates;
    }

    private static Announcing announcing(Parameters protocol) {
        Announcing announcing = new Announcing(
                protocol.choice("announce").equals("periodic") ? Announce.PERIODIC : Announce.ON_CHANGE,
                protocol.choice("flooding").equals("out") ? Flooding.OUT : Flooding.BOTH,
                protocol.micros("announce-period"),
                protocol.micros("announce-interval"),
                protocol.integer("announce-burst"),
                protocol.micros("refresh"),
                protocol.number("announce-change"),
                protocol.micros("flood-pacing"),
                protocol.micros("expiry"),
                protocol.micros("remove"),
                protocol.flag("sync"),
                protocol.flag("two-way"));
        boolean periodic = announcing.when == Announce.PERIODIC;
        long repeat = periodic ? announcing.periodMicros : announcing.refreshMicros;
        if (announcing.expiryMicros < 3 * repeat) {
            String period = periodic ? "announce-period" : "refresh";
            throw new ConflictException(
                    "'expiry' must be at least three times '" + period + "', or live peers are forgotten",
                    "expiry",
                    period);
        }
        return announcing;
    }
}
