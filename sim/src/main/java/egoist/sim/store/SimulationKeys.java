package egoist.sim.store;

import egoist.config.Setting;
import egoist.config.UserProgram;
import egoist.io.Sha256;
import egoist.sim.experiment.EarlyEpochs;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.network.HostDelays;
import egoist.sim.scenario.PathChecks;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.SpeedUp;
import egoist.sim.scenario.StartDegree;
import egoist.sim.scenario.Sweep;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the key under which a simulation's result is stored: a hash of everything that determines the result. The
 * hash covers the settings, the policy, the link metric, the numbers of peers and links, the random seed, the contents
 * of the data files and Egoist's code. It also covers whether the simulation keeps an event log. Display labels, the
 * experiment's other simulations and the user's analysis programs do not affect the key.
 */
public final class SimulationKeys {
    /**
     * Matches the settings that only describe the run or determine which simulations it has, such as the name and the
     * list of policies. These settings are not hashed, so that adding a policy or a seed keeps the finished simulations
     * valid. The settings of a table of peers are hashed.
     */
    private static final Pattern GRID_SETTINGS = Pattern.compile(
            "(?!peers\\.)(name|description|compare|assert|peers|k|metric|policies|today|today-links|today-both-ways"
                    + "|today-changes|today-new-k|seeds|sweep|where|history|measures)([.\\[].*)?");

    /**
     * Matches the settings whose defaults have no effect, and that the keys of stored simulations may lack. They are
     * hashed only if they are given.
     */
    private static final Pattern ONLY_IF_GIVEN =
            Pattern.compile("(.*\\.)?churn\\.(periods|time|state|online|offline|ignored|unit)|start\\.model"
                    + "|links|applications.*\\.without");

    private static final Pattern PARAMETER = Pattern.compile("(.*(?:policy|churn|latency)\\.)[^.]+");

    private final Grid grid;
    private final String build;
    private final DataFiles data;
    private final Map<Point, String> shared = new HashMap<>();

    /** A run asks for each key several times, and each hashes the text of all settings. */
    private final Map<Simulation, String> known = new ConcurrentHashMap<>();

    private SimulationKeys(Grid grid, String build, DataFiles data) {
        this.grid = grid;
        this.build = build;
        this.data = data;
    }

    /**
     * Prepares to compute the keys (hashes of the inputs) of a sweep's simulations. The sweep's data files and Egoist's
     * classes are read and hashed once.
     */
    public static SimulationKeys of(Sweep sweep, Grid grid) throws IOException {
        return of(sweep, grid, Build.fingerprint());
    }

    /** Prepares the keys that another build would compute, provided that it has the same set of settings. */
    public static SimulationKeys of(Sweep sweep, Grid grid, String build) throws IOException {
        List<Path> files = new ArrayList<>();
        List<Path> ofPolicies = new ArrayList<>();
        for (Scenario scenario : sweep.scenarios().values()) {
            files.addAll(scenario.files());
            scenario.policies()
                    .forEach(policy -> policy.selection().values().values().stream()
                            .filter(Path.class::isInstance)
                            .forEach(file -> ofPolicies.add((Path) file)));
        }
        SimulationKeys keys =
                new SimulationKeys(grid, build, DataFiles.of(files).with(ofPolicies));
        for (Map.Entry<Point, Scenario> point : sweep.scenarios().entrySet()) {
            keys.shared.put(point.getKey(), keys.settings(point.getValue()));
        }
        return keys;
    }

    /** Returns the hash of the Egoist code that results depend on, which identifies the build. */
    public String build() {
        return build;
    }

    Grid grid() {
        return grid;
    }

    /** Returns the hashes of the data files, by absolute path. */
    public Map<String, String> data() {
        Map<String, String> texts = new LinkedHashMap<>();
        data.hashes().forEach((file, hash) -> texts.put(file.toString(), hash));
        return texts;
    }

    private String settings(Scenario scenario) throws IOException {
        StringBuilder text = new StringBuilder(build).append('\n').append(data.text(scenario.files()));
        for (Setting setting : scenario.settings()) {
            if (!GRID_SETTINGS.matcher(setting.path()).matches() && !addsNothing(scenario, setting)) {
                text.append(setting.path()).append('=').append(setting.value()).append('\n');
            }
        }
        return text + (scenario.keepsHistory() ? "history\n" : "") + (scenario.predictsNodes() ? "nodes\n" : "");
    }

    /**
     * Returns whether a setting can be left out of the key. The effect of {@code protocol.defaults} is in the values of
     * the other settings. The defaults of a forwarding rule or a user's program follow from its code, and are unknown to {@code merge}, which
     * starts no program.
     */
    private static boolean addsNothing(Scenario scenario, Setting setting) {
        return (!scenario.publishes() && setting.path().startsWith("messages."))
                || (setting.origin().isDefault()
                        && (setting.path().contains(".forwarding.")
                                || ONLY_IF_GIVEN.matcher(setting.path()).matches()
                                || isOfProgram(scenario, setting)))
                || setting.path().equals("protocol.defaults")
                || (setting.path().equals(PathChecks.KEY) && setting.value().equals(PathChecks.DEFAULT))
                || (setting.path().equals(HostDelays.KEY) && setting.value().isBlank())
                || (setting.path().equals(SpeedUp.KEY) && Double.parseDouble(setting.value()) == 1);
    }

    /** Returns whether a setting is a parameter of a policy or model that is named by its file. */
    private static boolean isOfProgram(Scenario scenario, Setting setting) {
        Matcher parameter = PARAMETER.matcher(setting.path());
        return parameter.matches()
                && Stream.of("policy", "model")
                        .anyMatch(key ->
                                scenario.setting(parameter.group(1) + key).matches(".*[./].*"));
    }

    /** Returns a simulation's key as 40 hexadecimal digits. */
    public String key(Simulation simulation) {
        return known.computeIfAbsent(simulation, this::computeKey);
    }

    /** Returns the keys of all simulations of the sweep. */
    public Set<String> all() {
        return grid.simulations().stream().map(this::key).collect(Collectors.toSet());
    }

    private String computeKey(Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        String text = shared.get(simulation.point()) + newcomerPart(scenario, simulation)
                + groupPart(scenario, simulation) + "policy "
                + identity(scenario.policies().get(simulation.policy())) + "\nmetric "
                + identity(scenario.metric(simulation.metric()))
                + "\nn " + simulation.peers() + " links " + grid.degreeKey(simulation)
                + (StartDegree.applies(scenario) ? " of the start" : "") + " seed " + simulation.seed()
                // A scenario that writes out the default of game.exact-up-to has the same settings, but other rows.
                + (EarlyEpochs.areEstimated(scenario, simulation.peers()) ? " estimated" : "");
        long[] added = grid.addedSamples(simulation);
        return Sha256.of(text + (added.length == 0 ? "" : " samples " + Arrays.toString(added)))
                .substring(0, 40);
    }

    /**
     * Returns the part of a simulation's key that describes newcomers: peers that join a finished game and try every
     * policy of the scenario with k links. The part is empty if the scenario has no newcomers.
     */
    private String newcomerPart(Scenario scenario, Simulation simulation) {
        if (scenario.game().newcomers() == 0) {
            return "";
        }
        List<String> policies = scenario.policies().stream()
                .map(each -> each.label() + "=" + identity(each))
                .toList();
        return "k " + simulation.degree() + " tried " + policies + "\n";
    }

    /**
     * Returns what the settings do not reveal about groups: their programs, the order in which they draw their peers,
     * and k, which a group's policy may use although the simulation's policy ignores it. Empty without groups.
     */
    private String groupPart(Scenario scenario, Simulation simulation) {
        if (scenario.groups().isEmpty()) {
            return "";
        }
        List<String> policies = scenario.groups().policies().stream()
                .map(each -> identity(new Scenario.Chosen<>(each.selection(), each.made())))
                .toList();
        return "k " + simulation.degree() + " groups " + scenario.groups().drawOrder() + policies + "\n";
    }

    /**
     * Returns the part of the key for a policy or metric. Programs and files count by content, not by name, so an edit
     * invalidates only the simulations that use them.
     */
    private String identity(Scenario.Chosen<?> chosen) {
        UserProgram program = chosen.selection().program();
        String name = program == null ? chosen.name() : "program " + program.identity();
        Map<String, Object> values = new TreeMap<>(chosen.selection().values());
        values.replaceAll((key, value) -> value instanceof Path file ? data.hash(file) : value);
        return name + " " + values;
    }
}
