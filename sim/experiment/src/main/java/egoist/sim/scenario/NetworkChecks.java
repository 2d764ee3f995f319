package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Setting;
import egoist.config.Source;
import egoist.io.Shell;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.HostDelays;
import egoist.sim.network.HostedLatency;
import egoist.sim.network.LatencyModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that the settings in a scenario's {@code network:} block agree with each other. For example, the delays cannot
 * come from both a file and a public data set. This class also creates the block's latency model, which other checks
 * need.
 */
final class NetworkChecks {
    private static final String HOST_DELAYS = "host-delays";

    private NetworkChecks() {}

    /**
     * Returns the latency model, restricted to the nodes that have measured bandwidths. Its settings must be valid.
     */
    static LatencyModel latency(Section network, ScenarioRegistries registries) {
        LatencyModel latency = network.made("latency", registries.latencies(), LatencyModel.class);
        return network.sound("bandwidth")
                ? network.made("bandwidth", registries.bandwidths(), BandwidthModel.class)
                        .restrict(latency)
                : latency;
    }

    /**
     * Rejects a model that names both a {@code file} and a public data set ({@code data}), because the data set would
     * be ignored silently. The combination is allowed if the file was set later, for example by {@code --set}, to
     * replace the data set.
     */
    static void fileOrData(Section network, List<Problem> problems) {
        Map<String, Setting> settings = new HashMap<>();
        network.settings().forEach(setting -> settings.put(setting.path(), setting));
        for (String model : List.of("network.latency", "network.bandwidth")) {
            Setting file = settings.get(model + ".file");
            Setting data = settings.get(model + ".data");
            if (file != null && data != null && !data.value().equals("none") && rank(data) >= rank(file)) {
                problems.add(new Problem(
                        ConfigCodes.NOT_TOGETHER,
                        data.origin(),
                        data.path(),
                        "give either 'data' or 'file', not both",
                        List.of("to replace the file, use --set "
                                + Shell.word(model + "={model: matrix, data: " + data.value() + "}"))));
            }
        }
    }

    /** Reports a ranking by generated bandwidths, which the reader would take for results of the measured network. */
    static Stream<Problem> generatedBandwidths(Scenario scenario) {
        boolean generated = !scenario.network().latency().data().isEmpty()
                && scenario.metrics().stream().anyMatch(metric -> metric.name().equals("bandwidth"))
                && scenario.settings().stream()
                        .anyMatch(setting -> setting.path().equals("network.bandwidth.model")
                                && setting.origin().isDefault()
                                && setting.value().equals("synthetic"));
        return scenario.settings().stream()
                .filter(setting -> generated
                        && setting.path().startsWith("metric")
                        && setting.value().equals("bandwidth"))
                .map(setting -> new Problem(
                        ConfigCodes.NOT_TOGETHER,
                        setting.origin(),
                        setting.path(),
                        "the delays are measured, but the scenario does not say where the bandwidths come from",
                        List.of("add 'network.bandwidth: {model: matrix, file: FILE}' for measured ones, or"
                                + " 'network.bandwidth: {model: synthetic}' for generated ones")));
    }

    /**
     * Returns the precedence of a setting's source, where a higher value overrides a lower one: first the scenario
     * file, then each {@code --set} in order, then the swept values.
     */
    private static int rank(Setting setting) {
        Source source = setting.origin().source();
        return switch (source.kind()) {
            case DEFAULT, FILE -> -1;
            case SET -> source.order();
            case ENVIRONMENT, FLAG -> Integer.MAX_VALUE;
        };
    }

    static LatencyModel onHosts(LatencyModel latency, Section network) {
        String text = network.parameters().text(HOST_DELAYS);
        return text.isBlank() ? latency : new HostedLatency(latency, HostDelays.parse(text));
    }

    static void hostDelays(Section network, List<Problem> problems) {
        try {
            network.settings().stream()
                    .filter(setting -> setting.path().equals(HostDelays.KEY)
                            && !setting.value().isBlank()
                            && network.sound(HOST_DELAYS))
                    .forEach(setting -> HostDelays.parse(setting.value()));
        } catch (RefusalException e) {
            problems.add(network.problem(ConfigCodes.WRONG_TYPE, HOST_DELAYS, String.valueOf(e.getMessage())));
        }
    }
}
