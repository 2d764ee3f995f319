package egoist.protocol.partialview;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.protocol.policy.runtime.PolicyDecorator;

/**
 * Keeps a peer's control traffic within the limit that the policy parameter {@code budget-kbps} sets. The
 * peer earns credit at that rate, and spends credit on messages. Only a search for better links waits until there is
 * enough credit. All other messages are sent at once, even if the balance becomes negative.
 *
 * <p>A message is charged to the peer that causes it. A reply is charged to the peer that sent the request, and the
 * keep-alives of a link are charged to the peer that opened the link. If each peer paid for what it sends, the most
 * popular peers would never have any credit.
 */
final class Budget {
    /** Unused credit is kept up to the cost of this many searches, which bounds a burst. */
    private static final int SAVED_SEARCHES = 4;
    /** A newcomer may make this many searches on credit, during its first epochs. */
    private static final int ADVANCES = 3;

    private static final int YOUNG_EPOCHS = 5;
    private static final int SEARCHES_PER_EPOCH = 2;
    /** The cost of a search is taken to be at least this, which is about a dozen surveys and their replies. */
    private static final int LEAST_SEARCH_BYTES = 2_000;
    /** A probe with its reply, and its share of the requests for more candidates. */
    private static final int PROBE_BYTES = 240;
    /** A search may cost what the budget leaves beyond the upkeep in so many periods of keep-alives. */
    private static final int KEEP_ALIVES_PER_SEARCH = 48;
    /** The traffic that builds the vectors, with the default settings. */
    private static final double VECTORS_KBPS = 0.1;

    /** The default of a search by vectors, for each link that the peer opens. Such a link counts twice towards k. */
    private static final double KBPS_PER_LINK = 1;

    /** That default is at least this multiple of the upkeep, so that frequent keep-alives leave room for searches. */
    private static final double LEAST_UPKEEPS = 1.5;

    /** A rate that no search can use up. It is finite, because credit is the product of a rate and a time. */
    private static final double UNLIMITED_KBPS = 1e9;

    private final NeighbourLinks table;
    private final double bytesPerMicro;
    private final int probes;
    private double credit;
    private long creditedMicros;
    /** The bytes of surveys and replies since the last search ended, and those of the last full search. */
    private int surveyBytes;

    private int searchBytes = LEAST_SEARCH_BYTES;
    /** Whether the last search changed a link, which makes it likely that the next one will. */
    private boolean promising = true;

    private int advances = ADVANCES;
    private int epochs;
    private int searchesLeft;

    Budget(double kbps, PeerConfig config, NeighbourLinks table, long now) {
        this.table = table;
        this.bytesPerMicro = kbps / 8_000;
        this.creditedMicros = now;
        int links = 2 * config.degree();
        long keepAlive = config.partnership().keepAliveMicros();
        double spare = kbps - VECTORS_KBPS - upkeepKbps(config);
        this.probes = (int) (spare / 8_000 * KEEP_ALIVES_PER_SEARCH * keepAlive / PROBE_BYTES) - links;
    }

    /** Returns the limit of a peer with a policy in kbit/s, or 0 if it needs no budget. */
    static double kbps(WiringPolicy policy, PeerConfig config) {
        double set = Budgeted.kbpsOf(policy);
        if (set > 0 || !(PolicyDecorator.unwrap(policy) instanceof LandmarkRule)) {
            return set;
        }
        double byDegree = KBPS_PER_LINK * config.degree() * config.viewing().speedUp();
        return Budgeted.isSet(policy) ? UNLIMITED_KBPS : Math.max(byDegree, LEAST_UPKEEPS * upkeepKbps(config));
    }

    private static double upkeepKbps(PeerConfig config) {
        return PartialViews.upkeepKbps(
                2 * config.degree(),
                config.viewing().shuffleMicros(),
                config.partnership().keepAliveMicros());
    }

    /**
     * Returns the number of candidates of a search by vectors. Few large searches find better links than many small ones,
     * but those of newcomers and for lost links must fit the budget. The number may be negative.
     */
    int probes() {
        return probes;
    }

    /** Charges a message that this peer has sent to another or received from it, if this peer has caused it. */
    void charge(int other, Message message, boolean sent, long now) {
        Message.Kind kind = message.kind();
        boolean caused = switch (kind) {
            case KEEP_ALIVE, DISTANCES -> table.has(table.find(other), NeighbourLinks.OPEN);
            case SURVEY_REPLY -> !sent;
            default -> sent;
        };
        if (caused) {
            int bytes = MessageCodec.wireBytes(message);
            credit = credit(now) - bytes;
            creditedMicros = now;
            surveyBytes += kind == Message.Kind.SURVEY || kind == Message.Kind.SURVEY_REPLY ? bytes : 0;
        }
    }

    private double credit(long now) {
        return Math.min((double) SAVED_SEARCHES * searchBytes, credit + (now - creditedMicros) * bytesPerMicro);
    }

    boolean isInDebt(long now) {
        return credit(now) < 0;
    }

    void nextEpoch() {
        searchesLeft = SEARCHES_PER_EPOCH;
        advances = ++epochs > YOUNG_EPOCHS ? 0 : advances;
    }

    /**
     * Returns whether the peer may start a full search. After one that found nothing, it first saves enough for two, so
     * that it can pay for the replacement of a lost link.
     */
    boolean allowsSearch(long now) {
        return (promising && advances > 0) || credit(now) >= (promising ? 1 : 2) * searchBytes;
    }

    /** Returns whether this epoch has room for another search. */
    boolean hasSearchesLeft() {
        return searchesLeft > 0;
    }

    /**
     * Records the end of a search.
     *
     * @param full whether it was a full search by the peer's own policy
     * @param changed whether it changed a link
     */
    void searched(boolean full, boolean changed) {
        // Repeating a search that found nothing seldom pays.
        searchesLeft = changed ? Math.max(0, searchesLeft - 1) : 0;
        promising = changed;
        if (full) {
            advances = Math.max(0, advances - 1);
            searchBytes = Math.max(LEAST_SEARCH_BYTES, surveyBytes);
        }
        surveyBytes = 0;
    }
}
