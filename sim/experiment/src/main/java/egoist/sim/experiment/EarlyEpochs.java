package egoist.sim.experiment;

import egoist.sim.scenario.Scenario;

/**
 * Decides whether a simulation may save time by estimating the path costs of its early rounds, instead of computing
 * them exactly. This concerns mode {@code game}, in which peers choose their links in turn, round after round. The
 * final result averages only the later rounds, so the estimates do not affect it.
 *
 * <p>The shortcut applies to overlays with more than 1,000 and at most 5,000 peers. In a larger overlay, the costs of
 * all rounds are estimated anyway. If the user sets {@code game.exact-up-to}, all rounds are computed exactly in
 * overlays of up to that many peers.
 */
public final class EarlyEpochs {
    /**
     * A scenario that sets this key, even to its default, has all epochs of the games up to that size measured exactly.
     */
    public static final String KEY = "game.exact-up-to";

    /** Up to this size, an estimate saves little time. */
    private static final int MAX_EXACT_PEERS = 1_000;

    private EarlyEpochs() {}

    public static boolean areEstimated(Scenario scenario, int peers) {
        return peers > MAX_EXACT_PEERS
                && !scenario.simulated()
                && !scenario.largeGame(peers)
                && scenario.settings().stream()
                        .noneMatch(setting ->
                                setting.path().equals(KEY) && !setting.origin().isDefault());
    }
}
