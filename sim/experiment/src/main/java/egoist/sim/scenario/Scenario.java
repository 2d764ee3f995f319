package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.metric.Metric;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.application.Application;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.assertion.Assertion;
import egoist.sim.churn.ChurnModel;
import egoist.sim.data.FileSummary;
import egoist.sim.data.format.PeerFile;
import egoist.sim.engine.FloodWorkload;
import egoist.sim.fault.Fault;
import egoist.sim.game.GameConfig;
import egoist.sim.group.Groups;
import egoist.sim.group.Misbehaviour;
import egoist.sim.messages.MessageLoad;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.NetworkModels;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.scenario.network.LinksKey;
import egoist.sim.sweep.Condition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A validated description of an experiment, read from a YAML file. It holds the settings after command-line overrides
 * and defaults have been applied, and the neighbour selection policies and network models that the settings name.
 *
 * <p>The file can set {@code speed-up} to divide the experiment's duration and timer intervals by a factor. This record
 * then holds the shortened times. Only the list {@link #settings} keeps the values as they were written.
 *
 * @param name the name in reports; the file name by default
 * @param assertions conditions that the results must meet
 * @param simulated true if peers exchange messages (modes protocol and live), false if they only choose links in turn
 *     (mode game)
 * @param floods whether peers announce fixed links, as a benchmark, instead of choosing links
 * @param peers the numbers of peers n, each at least 2
 * @param degrees the numbers of links k, each at least 1
 * @param metrics the measures of link cost
 * @param policies the policies to compare, with distinct labels
 * @param preference the weights of targets
 * @param penalty M, the cost of an unreachable target, in thousandths of the metric's unit; {@link
 *     egoist.sim.measure.OverlayCosts#NO_PENALTY} for none; 0 for n times the most
 *     expensive link
 * @param seeds the number of repetitions of each combination, at least 1
 * @param seed the seed of all random numbers
 * @param network the models of the underlying network
 * @param game the {@code game:} block, for mode game
 * @param protocol the {@code protocol:} block
 * @param timing the virtual times of mode protocol
 * @param quick whether mode protocol skips events that change nothing
 * @param churn the model of peer sessions in mode protocol
 * @param faults the faults to inject in mode protocol; all of them apply
 * @param misbehaviour which peers lie or refuse to forward, and how
 * @param applications the applications to evaluate on the final wirings
 * @param axes other settings with several values; {@link Sweep} has a scenario for each combination
 * @param where the condition that selects the combinations to run
 * @param files the absolute paths of the data files, except those of policies
 * @param data how each data file was read
 * @param text the text of the file, without overrides
 * @param settings every effective value and its origin
 * @param groups the groups of peers with their own settings
 * @param messages the {@code messages:} block; see {@link #publishes}
 * @param measures the user's own programs that compute results; the label of each is empty unless it is given
 * @param start the links from which every policy starts; null without the key {@code start}
 * @param peerTable the table with a row for each peer; null if {@code peers} gives numbers
 */
@Value.Builder
public record Scenario(
        String name,
        String description,
        List<Assertion> assertions,
        boolean simulated,
        boolean floods,
        List<Integer> peers,
        List<Integer> degrees,
        List<Chosen<Metric>> metrics,
        List<Chosen<WiringPolicy>> policies,
        Preference preference,
        long penalty,
        int seeds,
        long seed,
        NetworkModels network,
        GameConfig game,
        Parameters protocol,
        Timing timing,
        boolean quick,
        ChurnModel churn,
        List<Fault> faults,
        Misbehaviour misbehaviour,
        List<Application> applications,
        List<Axis> axes,
        Condition where,
        List<Path> files,
        List<FileSummary> data,
        String text,
        List<Setting> settings,
        Groups groups,
        MessageLoad messages,
        List<Selection> measures,
        @Nullable UntouchedLinks start,
        @Nullable PeerFile peerTable) {

    /**
     * An entry that the scenario selects from a registry, such as a policy or a metric, together with the object
     * created from that entry.
     */
    public record Chosen<T>(Selection selection, T made) {
        /** Returns the name in the registry. */
        public String name() {
            return selection.name();
        }

        /** Returns the label used in tables. */
        public String label() {
            return selection.label();
        }
    }

    /**
     * The virtual times of a run in mode protocol.
     *
     * @param durationMicros the length of the run
     * @param warmupMicros the initial period without measurements
     * @param sampleMicros the time between observations
     * @param joinOverMicros the period during which the initial peers join
     * @param decisionMicros the time that a peer takes to choose a wiring
     */
    public record Timing(
            long durationMicros, long warmupMicros, long sampleMicros, long joinOverMicros, long decisionMicros) {
        boolean suitsFloods() {
            return warmupMicros >= FloodWorkload.OPENING_MICROS && warmupMicros % sampleMicros == 0;
        }
    }

    public Scenario {
        assertions = List.copyOf(assertions);
        peers = List.copyOf(peers);
        degrees = List.copyOf(degrees);
        metrics = List.copyOf(metrics);
        policies = List.copyOf(policies);
        faults = List.copyOf(faults);
        applications = List.copyOf(applications);
        axes = List.copyOf(axes);
        files = List.copyOf(files);
        data = List.copyOf(data);
        settings = List.copyOf(settings);
        measures = List.copyOf(measures);
    }

    /** Returns a copy with other policy objects. */
    public Scenario with(List<Chosen<WiringPolicy>> others) {
        return with(others, preference);
    }

    /** Returns a copy with a latency model that has read the same file, and with its description of that file. */
    Scenario with(LatencyModel latency) {
        List<FileSummary> read = new ArrayList<>(data);
        read.replaceAll(file ->
                network.latency().data().indexOf(file) == 0 ? latency.data().get(0) : file);
        return new ScenarioBuilder()
                .from(this)
                .network(new NetworkModels(
                        latency,
                        network.jitter(),
                        network.load(),
                        network.bandwidth(),
                        network.lossProbability(),
                        network.speedUp()))
                .data(read)
                .build();
    }

    /** Returns a copy with other policy objects and preferences. */
    public Scenario with(List<Chosen<WiringPolicy>> others, Preference weights) {
        return new ScenarioBuilder()
                .from(this)
                .policies(others)
                .preference(weights)
                .build();
    }

    /** Returns a copy in which a function has replaced each forwarding rule. */
    public Scenario withRules(UnaryOperator<ForwardingRule> change) {
        List<Application> changed = applications.stream()
                .map(each -> each instanceof Propagation spread && spread.rule() != null
                        ? spread.withRule(change.apply(spread.rule()))
                        : each)
                .toList();
        return new ScenarioBuilder()
                .from(this)
                .applications(changed)
                .messages(messages.withRules(change))
                .build();
    }

    /**
     * Returns the label of the policy that ratios refer to: the first best response listed, or an empty string if
     * there is none.
     */
    public String reference() {
        ToIntFunction<Chosen<WiringPolicy>> rank =
                policy -> PolicyProfile.orOwn(policy.name()).referenceRank();
        return policies.stream()
                .filter(policy -> rank.applyAsInt(policy) > 0)
                .sorted(Comparator.comparingInt(rank))
                .map(Chosen::label)
                .findFirst()
                .orElse("");
    }

    /** Returns whether peers publish messages. Mode game cannot run the code that fetches missed messages. */
    public boolean publishes() {
        return (simulated || !messages.repair()) && messages.publishes();
    }

    /** Returns whether links carry data only to the peers that chose them. */
    public boolean pulls() {
        return setting(LinksKey.KEY).equals(LinksKey.PULL);
    }

    /** Returns whether a run writes {@code history.csv.gz}. */
    public boolean writesHistory() {
        return Boolean.parseBoolean(setting(MeasuresKey.HISTORY));
    }

    /**
     * Returns whether each simulation logs its joins, departures and link changes, for {@code history.csv.gz} or for
     * the user's measures.
     */
    public boolean keepsHistory() {
        return writesHistory() || !measures().isEmpty();
    }

    /** Returns the policies to compare, followed by those that groups name. */
    public List<Chosen<WiringPolicy>> everyPolicy() {
        return Stream.concat(
                        policies.stream(),
                        groups.policies().stream().map(own -> new Chosen<>(own.selection(), own.made())))
                .toList();
    }

    /** Returns the mode; the first one in the {@linkplain Sweep#base base} of a sweep over several. */
    public Mode mode() {
        return !simulated ? Mode.GAME : setting(Mode.KEY).matches("\\[?live.*") ? Mode.LIVE : Mode.PROTOCOL;
    }

    public SpeedUp speedUp() {
        String factor = setting(SpeedUp.KEY);
        return new SpeedUp(factor.isEmpty() ? 1 : Double.parseDouble(factor));
    }

    /** Returns the values of {@link #protocol} by key, as a node's configuration would write them. */
    public Map<String, String> protocolValues() {
        return speedUp().protocol(ProtocolBlock.values(settings));
    }

    /** Returns the label that {@code as} gives to the application with an index; empty if it has none. */
    public String applicationLabel(int index) {
        return setting("applications[" + index + "].as");
    }

    /** Returns the value of a dotted key as written; empty if there is none. */
    public String setting(String path) {
        return settings.stream()
                .filter(setting -> setting.path().equals(path))
                .map(Setting::value)
                .findFirst()
                .orElse("");
    }

    public Chosen<Metric> metric(String name) {
        return metrics.stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns whether a simulation with this number of peers runs in mode game and exceeds {@code game.exact-up-to}.
     */
    public boolean largeGame(int size) {
        return !simulated() && game().large(size);
    }

    /** Returns whether this is the study of a real overlay, in which each policy must run as it would on the nodes. */
    public boolean predictsNodes() {
        return setting(PresentOverlay.TODAY).equals("true")
                && setting("protocol.defaults").equals("node");
    }

    /** Returns whether peers exchange messages and each knows only a sample of the members. */
    public boolean partialViews() {
        return simulated && protocol.choice("view").equals("partial");
    }

    /** Returns whether the control traffic is also measured with the sizes of real nodes. */
    public boolean measuresRealSizes() {
        return partialViews() && Boolean.parseBoolean(setting("protocol.real-sizes"));
    }

    /** Returns whether a simulation with this number of peers is measured from sampled sources. */
    public boolean sampled(int size) {
        return game.large(size) && (!simulated || partialViews());
    }
}
