package egoist.protocol.policy;

import egoist.protocol.policy.Reads.Input;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes one of the {@linkplain Reads.Input inputs that a neighbour selection policy can request}, such as link
 * costs. The description gives the source of the data, such as measurements or the peer's own links. It also gives the
 * JSON encoding in which a policy written as a script receives the data. The simulator, the node and the program that
 * runs Python scripts all use these descriptions, so none of them needs its own list of inputs.
 */
public record InputTraits(Source source, Format format) {
    /** Where an input comes from. */
    public enum Source {
        /** The peer's links and clock, as {@link LinkFacts}. Only these inputs are part of a brief problem. */
        OWN,
        /** Measurements and link state, for which a peer with a partial view must survey others. */
        SEARCH,
        /** Arrivals of messages, which a peer collects only if it was built to. */
        MESSAGES,
        /** The input only asks for further calls of the policy. */
        NONE
    }

    /** How a line holds an input. */
    public enum Format {
        /** It has no value. */
        NONE,
        FLAG,
        MICROS,
        PEERS,
        /** A value for each candidate, in their order. */
        BY_CANDIDATE,
        /** Pairs of a peer and a value. */
        PAIRS,
        /** Pairs that may omit a member whose value is unknown. */
        SPARSE_PAIRS,
        /** Pairs of a peer and a time. */
        TIME_PAIRS,
        /** Pairs of a peer and a time, which omit a member that has not reported it. */
        SPARSE_TIME_PAIRS,
        /** Pairs of a peer and a list of costs. */
        VECTORS,
        /** Pairs of a partner and a time for each message. */
        ARRIVALS,
        /** The rows of the overlay that have changed. */
        ROWS
    }

    public static InputTraits of(Input input) {
        return switch (input) {
            case COSTS -> new InputTraits(Source.SEARCH, Format.BY_CANDIDATE);
            case NEAREST, SAMPLE, FOREMOST -> new InputTraits(Source.SEARCH, Format.NONE);
            case VIEW -> new InputTraits(Source.SEARCH, Format.PEERS);
            case LINKS -> new InputTraits(Source.SEARCH, Format.ROWS);
            case LINK_COUNTS -> new InputTraits(Source.SEARCH, Format.SPARSE_PAIRS);
            case WEIGHTS -> new InputTraits(Source.SEARCH, Format.PAIRS);
            case IN_LINKS -> new InputTraits(Source.OWN, Format.PEERS);
            case PARTNER_COSTS, KEYS, GROUPS -> new InputTraits(Source.OWN, Format.PAIRS);
            case TIME -> new InputTraits(Source.OWN, Format.MICROS);
            case LINK_AGES, KNOWN_FOR -> new InputTraits(Source.OWN, Format.TIME_PAIRS);
            case UPTIME -> new InputTraits(Source.OWN, Format.SPARSE_TIME_PAIRS);
            case LANDMARKS -> new InputTraits(Source.SEARCH, Format.VECTORS);
            case DELIVERIES -> new InputTraits(Source.MESSAGES, Format.ARRIVALS);
            case FIRSTS -> new InputTraits(Source.MESSAGES, Format.PAIRS);
            case SILENCE -> new InputTraits(Source.MESSAGES, Format.FLAG);
            case REVIEW -> new InputTraits(Source.NONE, Format.NONE);
        };
    }

    /** Returns the inputs that come from any of the sources. */
    public static Stream<Input> from(Source... sources) {
        return Stream.of(Input.values()).filter(input -> List.of(sources).contains(of(input).source));
    }
}
