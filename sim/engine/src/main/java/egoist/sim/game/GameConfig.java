package egoist.sim.game;

import egoist.protocol.parameter.ConflictException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.sim.group.MixedPolicy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of mode {@code game} ({@link WiringGame}), in which peers take turns to choose their links and exchange
 * no messages. They come from the {@code game:} block of a scenario file. They set the number of rounds
 * (<em>epochs</em>), the order of the turns, the initial links, and how the resulting overlay is measured.
 *
 * @param epochs the number of rounds; if the links converge sooner, the final state counts for the remaining rounds
 * @param untilSettled whether the game may also end before {@code epochs} because its cost has levelled off
 * @param epochMicros the simulated length T of a round, by which a changing network advances
 * @param randomOrder whether the order of turns is shuffled in each epoch, instead of following the ids
 * @param start the initial links: {@link #RANDOM}, {@link #JOINS}, {@link #SAMPLED} or the name of a policy; see
 *     {@link FirstWirings}
 * @param measureEpochs the number of final epochs over which the cost is averaged; 1 for the final links only
 * @param warmupEpochs the number of initial epochs whose changes of links are not counted
 * @param coordinates whether peers choose by delays that network coordinates predict, instead of measured ones; delay
 *     only
 * @param filter the number of candidates per peer, half the nearest by coordinates and half random; 0 for all peers;
 *     delay only
 * @param newcomers the number of peers that each join the final overlay separately, with every policy; see
 *     {@link NewcomerStudy}
 * @param exactUpTo the number of peers above which an overlay is {@linkplain #large large}
 * @param sources the number of sampled peers from which the path costs of a large overlay are measured
 */
public record GameConfig(
        int epochs,
        boolean untilSettled,
        long epochMicros,
        boolean randomOrder,
        String start,
        int measureEpochs,
        int warmupEpochs,
        boolean coordinates,
        int filter,
        int newcomers,
        int exactUpTo,
        int sources) {

    /** The value of {@code epochs} with which a game ends when its cost has levelled off. */
    public static final int UNTIL_SETTLED = 0;

    /** The default of {@code epochs}, and the limit of a game that plays until it has settled. */
    public static final int EPOCHS = 40;

    /** A game that plays until it has settled has this many epochs after its warm-up at least, and by default in it. */
    private static final int SETTLING_EPOCHS = 4;

    public static final int EXACT_UP_TO = 5_000;
    private static final int SOURCES = 100;

    /** The value of {@code start} with which every peer begins the game with k random links. */
    static final String RANDOM = "random";

    /** The value of {@code start} with which peers join the game one by one, each linking to those already present. */
    static final String JOINS = "joins";

    /**
     * The value of {@code start} with which each peer begins the game with links chosen from a small random sample of
     * candidates.
     */
    static final String SAMPLED = "sampled";

    private static final int SAMPLED_EPOCHS = 2;

    /**
     * The default of {@code warmup-epochs}, which stands for half of the game's epochs. This warm-up keeps the initial
     * burst of rewirings out of the reported number of rewirings.
     */
    private static final int HALF = -1;

    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.integer(
                    "epochs",
                    EPOCHS,
                    UNTIL_SETTLED,
                    1_000_000,
                    "number of epochs; a simulation that converges earlier keeps its final state for the remaining"
                            + " epochs; 0 to end also when the cost has settled, and after 40 epochs at the latest"),
            Parameter.duration(
                    "epoch",
                    "60s",
                    "1ms",
                    "1d",
                    "virtual length of an epoch; a changing network advances by this time per epoch"),
            Parameter.choice("order", "id", List.of("id", "random"), "order of turns in an epoch"),
            Parameter.choice(
                    "start",
                    RANDOM,
                    starts(),
                    "initial wiring; random: k random links; joins: peers join one by one and choose links on"
                            + " arrival; sampled: the result of two epochs of sampled-best-response; a policy name:"
                            + " the links with which a simulation of that policy ends"),
            Parameter.integer(
                    "measure-epochs",
                    1,
                    1,
                    1_000_000,
                    "number of final epochs over which the cost is averaged; 1 for the final wiring only"),
            Parameter.integer(
                    "warmup-epochs",
                    HALF,
                    HALF,
                    1_000_000,
                    "number of initial epochs whose rewirings are not counted; -1 for half of the epochs, or for 4 if 'epochs' is 0"),
            Parameter.choice(
                    "source",
                    "measured",
                    List.of("measured", "coordinates"),
                    "links are chosen by measured delays, or by delays that Vivaldi coordinates predict"),
            Parameter.integer(
                    "filter",
                    0,
                    0,
                    1_000_000,
                    "number of candidates, half of them the nearest by coordinates, half random; 0 for all peers"),
            Parameter.integer(
                    "newcomers",
                    0,
                    0,
                    10_000,
                    "number of extra peers that each join the final wiring separately, once with every policy"),
            Parameter.integer(
                    "exact-up-to",
                    EXACT_UP_TO,
                    1,
                    1_000_000,
                    "greatest number of peers at which the paths of all peers are measured and rewirings are logged;"
                            + " larger overlays, in mode game or with partial views, are measured from sampled sources;"
                            + " unless it is set, mode game with over 1,000 peers estimates the epochs before 'measure-epochs'"),
            Parameter.integer(
                    "sources",
                    SOURCES,
                    4,
                    1_000_000,
                    "number of peers from which the cost of an overlay above 'exact-up-to' is measured"));

    /**
     * Returns whether the paths in an overlay of this size are measured from a sample of the peers. This does not change
     * the links that peers choose.
     */
    public boolean large(int peers) {
        return peers > exactUpTo;
    }

    private static List<String> starts() {
        return Stream.concat(Stream.of(RANDOM, JOINS, SAMPLED), BuiltInPolicies.registry().names().stream())
                .toList();
    }

    /** Returns whether {@code start} asks that peers join one by one. */
    public boolean growByJoins() {
        return start.equals(JOINS);
    }

    /**
     * Returns the policy, with default parameters, whose game provides the initial links for {@code next}; null if
     * there is none.
     */
    @Nullable
    WiringPolicy predecessor(WiringPolicy next) {
        String name = predecessorName(MixedPolicy.parts(next));
        return name.isEmpty() ? null : BuiltInPolicies.registry().get(name).create(Map.of());
    }

    /** Returns the name of the policy whose game provides the initial links for the given policies; empty if none does. */
    public String predecessorName(List<WiringPolicy> next) {
        boolean needless = start.equals(SAMPLED)
                && next.stream().allMatch(own -> PolicyHints.of(own).followsMembershipAlone());
        boolean ring = !next.stream().allMatch(RingSetting::isSelfish);
        if (start.equals(RANDOM) || start.equals(JOINS) || needless || ring) {
            return "";
        }
        return start.equals(SAMPLED) ? "sampled-best-response" : start;
    }

    /**
     * Returns the rules of the preliminary game whose result provides the initial links of this game. The preliminary
     * game starts from random links and uses measured costs.
     */
    public GameConfig ofPredecessor() {
        int most = start.equals(SAMPLED) ? SAMPLED_EPOCHS : epochs;
        return new GameConfig(most, false, epochMicros, randomOrder, RANDOM, 1, 1, false, 0, 0, exactUpTo, sources);
    }

    /**
     * Returns the number of epochs that a game plays at least, unless it converges. A cost that is averaged over the final
     * epochs needs all of them.
     */
    public int fewestEpochs() {
        return untilSettled && measureEpochs == 1 ? Math.min(epochs, warmupEpochs + SETTLING_EPOCHS) : epochs;
    }

    /** Returns whether the game needs delays predicted by network coordinates. */
    public boolean foretells() {
        return coordinates || filter > 0;
    }

    public static List<Parameter> parameters() {
        return PARAMETERS;
    }

    /**
     * Reads the {@code game:} block.
     *
     * @throws IllegalArgumentException if the warm-up or the measured epochs exceed the epochs played
     */
    public static GameConfig from(Parameters parameters) {
        int warmup = parameters.integer("warmup-epochs");
        boolean untilSettled = parameters.integer("epochs") == UNTIL_SETTLED;
        int epochs = untilSettled ? EPOCHS : parameters.integer("epochs");
        int usualWarmup = untilSettled ? SETTLING_EPOCHS : (epochs + 1) / 2;
        GameConfig config = new GameConfig(
                epochs,
                untilSettled,
                parameters.micros("epoch"),
                parameters.choice("order").equals("random"),
                parameters.choice("start"),
                parameters.integer("measure-epochs"),
                warmup == HALF ? usualWarmup : warmup,
                parameters.choice("source").equals("coordinates"),
                parameters.integer("filter"),
                parameters.integer("newcomers"),
                parameters.integer("exact-up-to"),
                parameters.integer("sources"));
        if (config.measureEpochs > config.epochs) {
            throw new ConflictException("'measure-epochs' is larger than 'epochs'", "measure-epochs", "epochs");
        }
        if (config.warmupEpochs >= config.epochs && config.epochs > 1) {
            throw new ConflictException(
                    "'warmup-epochs' must be less than 'epochs', or no rewirings are counted",
                    "warmup-epochs",
                    "epochs");
        }
        return config;
    }
}
