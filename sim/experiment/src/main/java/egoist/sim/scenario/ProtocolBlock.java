package egoist.sim.scenario;

import egoist.config.Origin;
import egoist.config.Setting;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.protocol.PeerConfig;
import egoist.protocol.parameter.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares the {@code protocol:} block of a scenario, which holds the timers and options of every peer. The simulator
 * and real nodes have different defaults for these settings. This class applies the defaults of real nodes if the block
 * has {@code defaults: node}, or if that key is absent and the experiment runs real nodes.
 */
final class ProtocolBlock {
    private static final String PREFIX = "protocol.";
    private static final String DEFAULTS = "defaults";
    private static final String REAL_SIZES = "real-sizes";
    private static final String NODE = "node";

    private static final Origin OF_A_NODE = Origin.whole(Source.defaults("default of a node"));
    private static final Origin WITH_LIVE = Origin.whole(Source.defaults("default with mode live"));

    private ProtocolBlock() {}

    static Shape.Block shape() {
        List<Parameter> parameters = new ArrayList<>(PeerConfig.parameters());
        parameters.add(
                0,
                Parameter.choice(
                        DEFAULTS,
                        "simulator",
                        List.of("simulator", NODE),
                        "whose defaults apply to the keys that are not given: those listed here, or a real node's;"
                                + " node if live is among the modes and views are full"));
        parameters.add(Parameter.flag(
                REAL_SIZES,
                false,
                "with partial views, also measures the control traffic with headers and signed records"));
        return Shape.Block.of(parameters);
    }

    /**
     * Returns a scenario's settings with a node's defaults in place of the simulator's, if it asks for them.
     *
     * @param live whether any simulation of the run runs on real nodes
     */
    static List<Setting> withDefaults(List<Setting> settings, boolean live) {
        Setting given = settings.stream()
                .filter(setting -> setting.path().equals(PREFIX + DEFAULTS))
                .findFirst()
                .orElseThrow();
        if (given.origin().isDefault() ? !live : !given.value().equals(NODE)) {
            return settings;
        }
        Map<String, Setting> replaced = new LinkedHashMap<>();
        replaced.put(given.path(), new Setting(given.path(), NODE, WITH_LIVE));
        PeerConfig.nodeDefaults()
                .forEach((key, value) -> replaced.put(PREFIX + key, new Setting(PREFIX + key, value, OF_A_NODE)));
        return settings.stream()
                .map(setting -> setting.origin().isDefault() ? replaced.getOrDefault(setting.path(), setting) : setting)
                .toList();
    }

    /** Returns the value of each key that a peer reads, before any {@link SpeedUp}. */
    static Map<String, String> values(List<Setting> settings) {
        Map<String, String> values = new LinkedHashMap<>();
        settings.stream()
                .filter(setting -> setting.path().startsWith(PREFIX))
                .forEach(setting -> values.put(setting.path().substring(PREFIX.length()), setting.value()));
        values.remove(DEFAULTS);
        values.remove(REAL_SIZES);
        return values;
    }
}
