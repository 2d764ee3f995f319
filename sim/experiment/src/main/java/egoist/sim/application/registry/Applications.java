package egoist.sim.application.registry;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Registry;
import egoist.sim.application.Application;
import egoist.sim.application.Broadcast;
import egoist.sim.application.DisjointPaths;
import egoist.sim.application.Multipath;
import egoist.sim.application.UpdateLatency;
import egoist.sim.application.graph.Eclipse;
import egoist.sim.application.graph.GraphMeasures;
import egoist.sim.application.propagation.Propagation;
import java.util.List;

/**
 * Lists the workloads and analyses that a scenario can evaluate on a simulated overlay, such as a broadcast, multipath
 * transfers or graph statistics. A scenario selects them by name under the key {@code applications}.
 */
public final class Applications {
    private Applications() {}

    /** Returns a new registry of all applications, with the default first. */
    public static Registry<Application> registry() {
        return new Registry<Application>("application")
                .add("none", "only costs are measured", List.of(), p -> setting -> List.of())
                .add(
                        "multipath",
                        "parallel transfers through all neighbours: their bandwidth relative to the direct path,"
                                + " and its upper bound",
                        List.of(),
                        p -> new Multipath())
                .add(
                        "disjoint-paths",
                        "number of link-disjoint and of peer-disjoint paths between peers",
                        List.of(),
                        p -> new DisjointPaths())
                .add(
                        "updates",
                        "latency of a multiplayer game's updates over the overlay",
                        List.of(),
                        p -> new UpdateLatency())
                .add(
                        "broadcast",
                        "time until every peer has sent a file to all others by swarming; up to 200 peers",
                        List.of(
                                Parameter.number("file-mbytes", 100.0, 0.001, 1e6, "size of each file in megabytes"),
                                Parameter.integer("chunks", 40, 1, 1_000, "number of chunks per file")),
                        p -> new Broadcast(p.number("file-mbytes"), p.integer("chunks")))
                .add(
                        "propagation",
                        "a message that is flooded or forwarded by a rule: the time until half, 90 % or nearly all peers have it, and the number"
                                + " of copies sent",
                        Propagation.PARAMETERS,
                        Propagation::of)
                .add(
                        "graph",
                        "hop counts, diameter, degrees, clustering, betweenness, algebraic connectivity, and what stays"
                                + " connected when peers are removed",
                        GraphMeasures.PARAMETERS,
                        GraphMeasures::new)
                .add(
                        "eclipse",
                        "the share of honest peers whose links all lead into a group, and the share of paths through it",
                        Eclipse.PARAMETERS,
                        Eclipse::new);
    }
}
