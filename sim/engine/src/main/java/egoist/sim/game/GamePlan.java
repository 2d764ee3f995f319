package egoist.sim.game;

import egoist.protocol.policy.LandmarkRule;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.RingSetting;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Selects the optimizations that a simulation in mode {@code game} ({@link WiringGame}) uses when peers
 * choose their links, based on the number of peers and their policies. For example, in a large overlay a policy may be
 * offered only a short list of candidate neighbours.
 *
 * <p>The simulation and the code that predicts its time and memory both use this record, so the prediction always
 * assumes the optimizations that are really used.
 *
 * @param grows whether peers join one by one in the first epoch, each deciding with all peers that are present
 * @param sharesVectors whether the distances to landmark peers, which a {@link LandmarkRule} needs, are computed once
 *     per epoch for all peers
 * @param shortlists whether all other peers choose among a few candidates, so that the link costs to all peers are not
 *     computed
 */
public record GamePlan(boolean grows, boolean sharesVectors, boolean shortlists) {
    /**
     * The size up to which shortcuts would save little time. Each decision then lists all peers. With groups it also
     * computes its own landmark vectors, which lets the peers of all groups take their turns in one order.
     */
    public static final int FEW_PEERS = 200;

    /** The size above which even the start of a game has no time or memory for anything that covers all pairs of peers. */
    public static final int MANY_PEERS = 5_000;

    /**
     * The policies of a game's peers.
     *
     * @param policies the policy of each group that has peers
     * @param grouped whether the peers differ in policy, in k or in accepting links
     * @param mostOpened the greatest number of links that a peer opens
     */
    public record Players(int peers, List<WiringPolicy> policies, boolean grouped, int mostOpened) {}

    /**
     * Plans a game.
     *
     * @param honest whether no peer misbehaves
     * @param indexed whether the network can supply a peer's nearest peers; called only if a policy needs them
     */
    public static GamePlan of(GameConfig config, Players players, boolean honest, BooleanSupplier indexed) {
        boolean few = players.peers <= FEW_PEERS;
        List<WiringPolicy> all = players.policies;
        boolean grows = config.growByJoins()
                && all.stream().allMatch(RingSetting::isSelfish)
                && all.stream()
                        .anyMatch(policy ->
                                PolicyInputs.nearestNeeded(policy, players.mostOpened) == PolicyInputs.ALL_PEERS);
        boolean sharesVectors =
                all.stream().anyMatch(GamePlan::hasLandmarks) && config.filter() == 0 && !(players.grouped && few);
        int[] nearest = all.stream()
                .filter(policy -> !(sharesVectors && hasLandmarks(policy)))
                .mapToInt(policy -> PolicyInputs.nearestNeeded(policy, players.mostOpened))
                .sorted()
                .toArray();
        boolean shortlists = !few
                && honest
                && !grows
                && !config.foretells()
                && nearest.length > 0
                && nearest[0] != PolicyInputs.ALL_PEERS
                && (nearest[nearest.length - 1] == 0 || indexed.getAsBoolean());
        return new GamePlan(grows, sharesVectors, shortlists);
    }

    private static boolean hasLandmarks(WiringPolicy policy) {
        return PolicyDecorator.unwrap(policy) instanceof LandmarkRule;
    }

    /** Returns whether the peers with a policy decide on shared vectors. */
    boolean onSharedVectors(WiringPolicy policy) {
        return sharesVectors && hasLandmarks(policy);
    }

    /** Returns whether the peers with a policy decide without reading all peers, after the first links exist. */
    public boolean constantTime(WiringPolicy policy) {
        return shortlists || onSharedVectors(policy);
    }
}
