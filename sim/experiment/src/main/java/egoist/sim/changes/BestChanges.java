package egoist.sim.changes;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The settings of the planner {@code best-changes}, which improves an existing overlay by a few links, and the time and
 * memory that its search needs. A scenario lists it among the policies, but no peer runs it. One {@link ChangePlan}
 * makes the changes for all peers, and until then they follow {@link AwaitingPlan}.
 *
 * @param changes the greatest number of changes
 * @param moves whether a new link replaces one
 * @param estimated the links whose delay the network has only as an estimate, and which are therefore never proposed
 */
public record BestChanges(int changes, boolean moves, Set<Rows> estimated) {

    /** The lengths of all paths then take 200 MB. */
    static final int MAX_PEERS = 5000;

    public static final int MAX_CHANGES = 1000;

    /** The time of adding a link, for each pair of peers. */
    private static final double PAIR_SECONDS = 1e-6;

    /** A move takes as long as adding one link for every so many peers, because hubs have many links to give up. */
    private static final double PEERS_PER_ADDITION = 60;

    private static final double MAX_SECONDS = 3600;

    /** The ends of a link, as rows of the network's data. */
    public record Rows(int from, int to) {}

    /** Adds the planner to the registry of policies, and returns the registry. */
    public static Registry<WiringPolicy> addTo(Registry<WiringPolicy> registry) {
        return registry.add(
                "best-changes",
                "the few links whose addition to 'start' lowers the cost of all peers most, one after another; ignores k",
                List.of(
                        Parameter.integer("changes", 10, 1, MAX_CHANGES, "greatest number of changes"),
                        Parameter.flag("move", false, "move one end of a link instead of adding a link")),
                given -> new AwaitingPlan(
                        new BestChanges(given.integer("changes"), given.flag("move"), Set.of()), null));
    }

    /** Estimates the time of the search on one core. */
    public double seconds(int peers) {
        return changes * PAIR_SECONDS * peers * peers * (moves ? 1 + peers / PEERS_PER_ADDITION : 1);
    }

    /** Returns the memory of the search: the paths of all pairs, and for a move also those without a link. */
    public long bytes(int peers) {
        return (moves ? 2L : 1L) * Long.BYTES * peers * peers;
    }

    /** Refuses an overlay for which the search would take too much memory or time. */
    void admit(int peers) {
        if (peers > MAX_PEERS) {
            throw new RefusalException("the best changes among " + peers + " peers are out of reach; they can be found"
                    + " for up to " + MAX_PEERS);
        }
        if (seconds(peers) > MAX_SECONDS) {
            throw new RefusalException(String.format(
                    Locale.ROOT,
                    "%d changes among %d peers would take hours; set 'changes' to at most %d%s",
                    changes,
                    peers,
                    (int) (changes * MAX_SECONDS / seconds(peers)),
                    moves ? ", or remove 'move'" : ""));
        }
    }
}
