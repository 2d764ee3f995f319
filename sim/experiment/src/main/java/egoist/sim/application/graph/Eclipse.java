package egoist.sim.application.graph;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.application.Application;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Routing;
import egoist.sim.measure.Measured;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Measures the success of an eclipse attack on the overlay at the end of a simulation. One named group of peers counts
 * as the attackers, and all other peers as honest. The results include the share of honest peers that have only
 * attackers as neighbours, and the share of paths between honest peers that pass through an attacker.
 */
public final class Eclipse implements Application {
    /** Name of the parameter that names the group. */
    public static final String GROUP = "group";

    /** The parameters that a scenario can set for this application. */
    public static final List<Parameter> PARAMETERS = Sampling.with(
            Parameter.text(GROUP, "attackers", "name of the group of attackers; all other peers are honest"));

    private final String group;
    private final Sampling sampling;

    /** Creates the application from a scenario's parameters. */
    public Eclipse(Parameters parameters) {
        this.group = parameters.text(GROUP);
        this.sampling = Sampling.of(parameters);
    }

    /** Returns the name of the group of attackers. */
    public String group() {
        return group;
    }

    @Override
    public List<Measured> measure(ApplicationContext context) {
        BitSet attackers = context.groups().peers(group);
        int[] honest = Arrays.stream(context.present())
                .filter(peer -> !attackers.get(peer))
                .toArray();
        if (honest.length == 0) {
            return List.of();
        }
        Overlay overlay = context.overlay();
        Routing routing = context.routing();
        List<Measured> measured = new ArrayList<>(links(overlay, routing, attackers, honest));
        int[] sources = sampling.sources(overlay, honest, context.seed());
        if (routing.allowsAnyPath()) {
            PathCounts routes = new PathCounts(overlay, routing.algebra());
            double byTrueCosts = routesThrough(attackers, honest, sources, source -> routes.from(source));
            IntFunction<Overlay> views = routing.views();
            double chosen = views == null
                    ? byTrueCosts
                    : routesThrough(
                            attackers,
                            honest,
                            sources,
                            source -> routes.over(views.apply(source)).from(source));
            measured.add(new Measured("paths-through-group", chosen));
            measured.add(new Measured("paths-through-group", "true-costs", byTrueCosts));
        }
        measured.add(new Measured("cut-off-without-group", cutOff(overlay, attackers, honest, sources)));
        if (sources.length < honest.length) {
            measured.add(new Measured(GraphMeasures.SAMPLE, "eclipse", sources.length));
        }
        return measured;
    }

    private static List<Measured> links(Overlay overlay, Routing routing, BitSet attackers, int[] honest) {
        Ends out = new Ends(attackers);
        Ends in = new Ends(attackers);
        Ends opened = new Ends(attackers);
        for (int peer = 0; peer < overlay.peers(); peer++) {
            for (int i = 0; i < overlay.degree(peer); i++) {
                int target = overlay.targets()[overlay.first(peer) + i];
                out.add(peer, target);
                in.add(target, peer);
                int chooser = routing.pulls() ? target : peer;
                int chosen = routing.pulls() ? peer : target;
                if (routing.opened(chooser, chosen)) {
                    opened.add(chooser, chosen);
                }
            }
        }
        return List.of(
                new Measured("eclipsed", share(honest, out::onlyAttackers)),
                new Measured("eclipsed", "in-links", share(honest, in::onlyAttackers)),
                new Measured("eclipsed", "opened", share(honest, opened::onlyAttackers)),
                new Measured("links-into-group", out.share()),
                new Measured("links-into-group", "opened", opened.share()));
    }

    private static double share(int[] peers, IntPredicate test) {
        return (double) Arrays.stream(peers).filter(test).count() / peers.length;
    }

    /** Returns the share of the routes between honest peers that an attacker relays. */
    private static double routesThrough(BitSet attackers, int[] honest, int[] sources, IntFunction<PathCounts> from) {
        double relayed = 0;
        long routes = 0;
        for (int source : sources) {
            PathCounts paths = from.apply(source);
            double[] shares = paths.relayedBy(attackers);
            for (int target : honest) {
                relayed += shares[target];
                routes += paths.hops()[target] > 0 ? 1 : 0;
            }
        }
        return relayed / routes;
    }

    /** Returns the share of the ordered pairs of honest peers that have no path if the attackers relay nothing. */
    private static double cutOff(Overlay overlay, BitSet attackers, int[] honest, int[] sources) {
        Overlay without = overlay.copy();
        attackers.stream().forEach(without::clear);
        PathCounts paths = new PathCounts(without, null);
        long missing = 0;
        for (int source : sources) {
            int[] hops = paths.from(source).hops();
            missing += Arrays.stream(honest)
                    .filter(target -> hops[target] == PathCounts.UNREACHED)
                    .count();
        }
        return missing / (sources.length * (honest.length - 1.0));
    }

    /** Records what is at the other ends of the honest peers' links. */
    private static final class Ends {
        private final BitSet attackers;
        private final BitSet withAttacker = new BitSet();
        private final BitSet withHonest = new BitSet();
        private long links;
        private long attackerLinks;

        Ends(BitSet attackers) {
            this.attackers = attackers;
        }

        void add(int peer, int other) {
            if (!attackers.get(peer)) {
                links++;
                attackerLinks += attackers.get(other) ? 1 : 0;
                (attackers.get(other) ? withAttacker : withHonest).set(peer);
            }
        }

        boolean onlyAttackers(int peer) {
            return withAttacker.get(peer) && !withHonest.get(peer);
        }

        double share() {
            return (double) attackerLinks / links;
        }
    }
}
