package egoist.sim.group;

import egoist.protocol.PeerConfig;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings of a scenario's block {@code misbehaviour:}, which say how many simulated peers cheat and how (EGOIST,
 * CoNEXT 2008, sections 3.4 and 4.5). For example, peers can announce false link costs or refuse to forward traffic.
 * The cheating peers are drawn from the random seed. If their share is increased, the peers that cheated before still
 * cheat.
 *
 * @param share fraction of the peers that misbehave, from 0 to 1
 * @param costFactor factor by which they multiply the announced costs of their own links, or the distances that they report
 * @param hidden fraction of their own links that they do not announce
 * @param denied fraction of their in-links whose existence they deny
 * @param displacedMillis distance between their true and their announced network coordinates
 * @param relays whether they forward other peers' data
 * @param audit how peers check announced costs
 * @param tolerance factor by which an announced cost may be too high or too low and still pass the audit
 */
public record Misbehaviour(
        double share,
        double costFactor,
        double hidden,
        double denied,
        double displacedMillis,
        boolean relays,
        PeerConfig.Audit audit,
        double tolerance) {
    /** No peer misbehaves. */
    public static final Misbehaviour NONE = new Misbehaviour(0, 1, 0, 0, 0, true, PeerConfig.Audit.NONE, 1.2);

    private static final List<Parameter> PARAMETERS = List.of(
            Parameter.number("share", 0.0, 0, 1, "share of the peers that misbehave, chosen at random"),
            Parameter.number(
                    "cost-factor",
                    1.0,
                    1e-3,
                    1e3,
                    "factor by which misbehaving peers multiply the announced costs of their links, or with partial views"
                            + " the distances that they report"),
            Parameter.number("hide", 0.0, 0, 1, "share of its links that a misbehaving peer does not announce"),
            Parameter.number(
                    "deny", 0.0, 0, 1, "share of its in-links that a misbehaving peer denies; not in mode game"),
            Parameter.number(
                    "displace",
                    0.0,
                    0,
                    1e4,
                    "distance in ms by which a misbehaving peer shifts its announced network coordinate, in a random"
                            + " direction; not in mode game"),
            Parameter.flag("relay", true, "whether misbehaving peers forward other peers' traffic"),
            Parameter.choice(
                    "audit",
                    "none",
                    List.of("none", "far-end", "coordinates"),
                    "what announced costs are checked against: the far end's measurement, or network coordinates"),
            Parameter.number(
                    "tolerance",
                    1.2,
                    1,
                    1e3,
                    "factor by which an announced cost may be too high or too low; coordinates need 2 or more"));

    public static List<Parameter> parameters() {
        return PARAMETERS;
    }

    public static Misbehaviour from(Parameters parameters) {
        return new Misbehaviour(
                parameters.number("share"),
                parameters.number("cost-factor"),
                parameters.number("hide"),
                parameters.number("deny"),
                parameters.number("displace"),
                parameters.flag("relay"),
                PeerConfig.Audit.of(parameters.choice("audit")),
                parameters.number("tolerance"));
    }

    /**
     * Returns {@code config} with the method of checking announced costs (the audit) that this block specifies, or
     * unchanged if the block specifies none.
     */
    public PeerConfig audited(PeerConfig config) {
        return audit == PeerConfig.Audit.NONE ? config : config.withAuditing(new PeerConfig.Auditing(audit, tolerance));
    }

    /** Returns whether the block specifies any misbehaviour. */
    public boolean happens() {
        return share > 0 && (costFactor != 1 || hidden > 0 || !relays || needsMessages());
    }

    /** Returns whether the block uses misbehaviour that only {@code mode: protocol} can simulate. */
    public boolean needsMessages() {
        return denied > 0 || displacedMillis > 0;
    }

    /** Returns the ids of the misbehaving peers. */
    public BitSet peers(int peers, SeedStreams seeds) {
        int[] order = IntStream.range(0, peers).toArray();
        int count = (int) Math.round(share * peers);
        RandomSample.draw(order, 0, count, peers, seeds.random("misbehaviour"));
        BitSet chosen = new BitSet(peers);
        Arrays.stream(order, 0, count).forEach(chosen::set);
        return chosen;
    }
}
