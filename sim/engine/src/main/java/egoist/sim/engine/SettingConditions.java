package egoist.sim.engine;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import egoist.sim.harness.LocalIds;
import egoist.sim.harness.RunConditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Implements {@link RunConditions} for mode {@code live}, in which peers run on real sockets in an emulated network. It
 * computes the delays, losses, join times and peer configurations from a simulation's inputs ({@link Setting}), with
 * the same classes that the simulator uses. A live run therefore meets the same conditions as a simulation of the same
 * scenario.
 */
final class SettingConditions implements RunConditions {
    private final Setting setting;
    private final GroupConfigs configs;
    /** One model for the bootstrap server and then for each sender, because a model is not thread-safe. */
    private final SimulatedNetwork[] networks;

    SettingConditions(Setting setting) {
        this.setting = setting;
        this.configs = new GroupConfigs(setting);
        this.networks = new SimulatedNetwork[setting.peers() + 1];
        long seed = setting.seeds().seed("network", 0);
        Arrays.setAll(networks, sender -> new SimulatedNetwork(setting.underlay(), setting.options(), seed));
    }

    @Override
    public PeerConfig config(int id) {
        return configs.of(id, id % 2 == 0 ? setting.config() : setting.oddConfig());
    }

    @Override
    public long seed(int id, int incarnation) {
        return setting.seeds()
                .seed("peer", (long) incarnation * setting.idWidth().roster() + id);
    }

    @Override
    public List<ChurnEvent> events() {
        List<ChurnEvent> events = new ArrayList<>(InitialJoins.of(setting.peers(), setting.options(), setting.seeds()));
        events.addAll(setting.options().churn());
        events.sort(Comparator.comparingLong(ChurnEvent::atMicros));
        return events;
    }

    @Override
    public Filter filter(int id) {
        return setting.options().claims().misbehaves(id)
                ? new MisbehaviourFilter(
                        setting.options().claims(), id, setting.config().hearsFarEnds(), new LocalIds(id))::apply
                : (message, peer) -> message;
    }

    @Override
    public boolean opensBothWays(int id) {
        return PolicyHooks.forPeer(setting.config().policy(), id).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        SimulatedNetwork network = networks[from + 1];
        synchronized (network) {
            return network.delayMicros(from, to, atMicros);
        }
    }

    @Override
    public long resentDelayMicros(int from, int to, long atMicros) {
        SimulatedNetwork network = networks[from + 1];
        synchronized (network) {
            return network.resentDelayMicros(from, to, atMicros);
        }
    }

    @Override
    public boolean isBlocked(int from, int to, long atMicros) {
        boolean noPath =
                from >= 0 && to >= 0 && setting.underlay().oneWayMicros(from, to, atMicros) == PathAlgebra.NO_LINK;
        return noPath || anyActive(atMicros, fault -> fault.blocks(from, to));
    }

    @Override
    public boolean isHidden(int id, long atMicros) {
        return anyActive(atMicros, fault -> fault.hides(id));
    }

    private boolean anyActive(long atMicros, Predicate<Fault> test) {
        for (Fault fault : setting.options().faults()) {
            if (fault.fromMicros() <= atMicros && atMicros < fault.untilMicros() && test.test(fault)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long pausedUntilMicros(int id, long atMicros) {
        SimulatedNetwork network = networks[id + 1];
        synchronized (network) {
            return network.pausedUntilMicros(id, atMicros);
        }
    }

    @Override
    public double load(int id, long atMicros) {
        return setting.underlay().loadThousandths(id, atMicros) / 1000.0;
    }
}
