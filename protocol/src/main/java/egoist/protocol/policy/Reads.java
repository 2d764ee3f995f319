package egoist.protocol.policy;

import egoist.protocol.parameter.RefusalException;
import java.util.Arrays;
import java.util.Locale;

/**
 * The list of inputs that a neighbour selection policy needs, such as link costs or the links of other peers. A policy
 * returns this list from {@link WiringPolicy#reads}, for example {@code Reads.of(Reads.Input.COSTS)}. Every policy also
 * gets the known peers, the peers that it may link to, its current links and its saved state. Instances are immutable.
 *
 * <p>The list lets Egoist avoid needless work. A peer that knows only a sample of the overlay sends requests only for
 * the listed inputs. If the policy needs no information about the whole overlay, a simulation's running time can grow
 * linearly with the number of peers, which makes large simulations much faster.
 */
public final class Reads {
    private static final int ABSENT = -1;
    private static final int MAX_COUNT = 10_000;
    private static final int MAX_LANDMARKS = 1_024;

    /** Stands for a policy without a declaration, which gets all link costs and all links. */
    public static final Reads UNDECLARED = new Reads(new int[0]);

    private static final Reads NOTHING =
            new Reads(Arrays.stream(Input.values()).mapToInt(input -> ABSENT).toArray());

    /** One input. Those of {@link Observed} name their method. */
    public enum Input {
        /** {@link WiringProblem#linkCosts} to all members; with partial views, to near and random ones. */
        COSTS,
        /** The link costs, for a policy that links to this many nearest peers and otherwise to random ones. */
        NEAREST(ABSENT),
        /** The link costs to this many random peers in each decision. */
        SAMPLE(12),
        /** The link costs to this many near peers, which a peer with a partial view finds by gossip; {@link Observed#view}. */
        VIEW(20),
        /** The number of the nearest peers of the {@link #VIEW} from which a partner for gossip is drawn. */
        FOREMOST(3),
        /** {@link WiringProblem#overlay}, the link costs and the weights. */
        LINKS,
        /** {@link Observed#linkCount}. */
        LINK_COUNTS,
        /** {@link WiringProblem#weights}. */
        WEIGHTS,
        /** {@link Observed#inLinks} and {@link Observed#linksHere}. */
        IN_LINKS,
        /** {@link Observed#partnerCost}. */
        PARTNER_COSTS,
        /** {@link Observed#deliveries}. The count is the number of messages that are assumed if none are published. */
        DELIVERIES(100),
        /** {@link Observed#firsts}, with a count as for {@link #DELIVERIES}. */
        FIRSTS(100),
        /** {@link Observed#nowMicros}. */
        TIME,
        /** {@link Observed#linkAgeMicros}. */
        LINK_AGES,
        /** {@link Observed#knownForMicros}. */
        KNOWN_FOR,
        /** {@link Observed#key}. */
        KEYS,
        /** {@link Observed#group}. */
        GROUPS,
        /** {@link Observed#silence}. The policy then also decides, among all candidates, while no message arrives. */
        SILENCE,
        /** The policy's {@link InLinkRule} is also asked after each of its decisions, with {@link InLinkRule#NO_REQUEST}. */
        REVIEW,
        /** {@link Observed#landmarks}, with this many landmarks. It needs an input that selects the candidates, such as {@link #SAMPLE}. */
        LANDMARKS(64),
        /** {@link Observed#uptimeMicros}. */
        UPTIME;

        private final int defaultCount;

        Input() {
            this(0);
        }

        Input(int defaultCount) {
            this.defaultCount = defaultCount;
        }

        /** Returns the name by which a script declares this input, such as {@code in_links}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The count of each input by its ordinal, or {@link #ABSENT}. */
    private final int[] counts;

    private Reads(int[] counts) {
        this.counts = counts;
    }

    /** Returns a declaration of the given inputs with their default counts. It may be empty. */
    public static Reads of(Input... inputs) {
        Reads reads = NOTHING;
        for (Input input : inputs) {
            reads = reads.with(input);
        }
        return reads;
    }

    /**
     * Returns a copy that also has an input, with its default count.
     *
     * @throws IllegalArgumentException for {@link Input#NEAREST}, which has none
     */
    public Reads with(Input input) {
        if (input.defaultCount == ABSENT) {
            throw new RefusalException(
                    "'" + input.label() + "' needs a count, the number of links to the nearest peers");
        }
        return set(input, input.defaultCount);
    }

    /**
     * Returns a copy that also has an input, with the given count.
     *
     * @throws IllegalArgumentException if the input takes no count, or the count is not from 0 to 10,000; for landmarks, from 1 to 1,024
     */
    public Reads with(Input input, int count) {
        if (input.defaultCount == 0) {
            throw new RefusalException("'" + input.label() + "' takes no count");
        }
        int least = input == Input.LANDMARKS ? 1 : 0;
        int most = input == Input.LANDMARKS ? MAX_LANDMARKS : MAX_COUNT;
        if (count < least || (count > most && input != Input.NEAREST)) {
            throw new RefusalException(
                    "the count of '" + input.label() + "' must be " + least + " to " + most + ", not " + count);
        }
        return set(input, count);
    }

    private Reads set(Input input, int count) {
        int[] more = (isDeclared() ? this : NOTHING).counts.clone();
        more[input.ordinal()] = count;
        return new Reads(more);
    }

    /** Returns whether this is anything but {@link #UNDECLARED}. */
    public boolean isDeclared() {
        return counts.length > 0;
    }

    /** Returns whether an input is declared. */
    public boolean has(Input input) {
        return isDeclared() && counts[input.ordinal()] != ABSENT;
    }

    /** Returns whether any of the inputs is declared. */
    public boolean hasAny(Input... inputs) {
        for (Input input : inputs) {
            if (has(input)) {
                return true;
            }
        }
        return false;
    }

    /** Returns an input's count, which is its default if the input is not declared, or 0 if it has no default. */
    public int count(Input input) {
        return has(input) ? counts[input.ordinal()] : Math.max(0, input.defaultCount);
    }

    /** Returns whether an input may be read, because it is declared or another one includes it. */
    public boolean allows(Input input) {
        return switch (input) {
            case COSTS -> hasAny(Input.COSTS, Input.NEAREST, Input.SAMPLE, Input.VIEW, Input.LINKS);
            case WEIGHTS, LINK_COUNTS -> hasAny(input, Input.LINKS);
            default -> has(input);
        };
    }

    /** Returns whether the policy scores the deliveries of messages. */
    public boolean scoresDeliveries() {
        return hasAny(Input.DELIVERIES, Input.FIRSTS);
    }

    /** Returns the labels of the declared inputs, such as {@code [nearest 2, in_links]}. */
    @Override
    public String toString() {
        return !isDeclared()
                ? "undeclared"
                : Arrays.stream(Input.values())
                        .filter(this::has)
                        .map(input -> input.label() + (input.defaultCount == 0 ? "" : " " + count(input)))
                        .toList()
                        .toString();
    }
}
