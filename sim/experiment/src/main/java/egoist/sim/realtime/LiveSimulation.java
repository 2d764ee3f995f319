package egoist.sim.realtime;

import egoist.protocol.PeerConfig;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.engine.Setting;
import egoist.sim.harness.LocalIds;
import egoist.sim.harness.RunConditions;
import egoist.sim.scenario.Scenario;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is needed to run one simulation in real time on real sockets (mode {@code live}): the scenario, the
 * peers' configurations, and the network conditions to emulate.
 *
 * @param setting what the simulator would run in mode protocol
 * @param conditions the conditions of that setting
 * @param folder where the nodes' journals are kept; may be null with partial views
 * @param withViews whether the measurements read the overlay as each peer knows it
 */
public record LiveSimulation(
        Scenario scenario,
        Setting setting,
        RunConditions conditions,
        @Nullable Journals folder,
        boolean withViews) {
    public Journals journals() {
        return Objects.requireNonNull(folder);
    }

    public int peers() {
        return setting.peers();
    }

    /** Returns the configuration of a peer for a node, in which it has the id 0. Its policy sees the scenario's ids. */
    public PeerConfig config(int peer) {
        PeerConfig config = conditions.config(peer);
        LocalIds ids = new LocalIds(peer);
        return config.withPolicy(new RenumberedPolicy(config.policy(), ids), config.degree())
                .withPreference(renumbered(config.preference(), ids))
                .withRing(ids::toScenario);
    }

    private static Preference renumbered(Preference preference, LocalIds ids) {
        return (self, members, size) -> {
            int[] weights = preference.weights(ids.toScenario(self), ids.toScenario(members), ids.scenarioSize(size));
            return weights == null
                    ? null
                    : IntStream.range(0, size)
                            .map(local -> weights[ids.toScenario(local)])
                            .toArray();
        };
    }

    /** Returns a test, by a peer's local ids, of whether the links that another opens carry traffic back. */
    public IntPredicate carriesBack(int peer) {
        LocalIds ids = new LocalIds(peer);
        return opener -> conditions.opensBothWays(ids.toScenario(opener));
    }
}
