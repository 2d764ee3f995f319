package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.Checked;
import egoist.config.ConfigReader;
import egoist.config.Format;
import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Setting;
import egoist.config.Source;
import egoist.protocol.PeerConfig;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.preference.Preference;
import egoist.protocol.policy.preference.TablePreference;
import egoist.sim.application.Application;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.assertion.Assertion;
import egoist.sim.churn.ChurnModel;
import egoist.sim.data.FileSummary;
import egoist.sim.group.Group;
import egoist.sim.group.Groups;
import egoist.sim.group.Misbehaviour;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.JitterModel;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.LoadModel;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.NodePreference;
import egoist.sim.network.NodeValues;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.program.OwnPrograms;
import egoist.sim.scenario.file.WeightRows;
import egoist.sim.scenario.network.LinksKey;
import egoist.sim.scenario.network.PeerTableKey;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads a scenario, the YAML file that describes an experiment, and applies the overrides from the command line. It
 * returns either a validated {@link Scenario} for each combination of the varied settings, or the errors that it has
 * found.
 */
public final class ScenarioReader {
    private final ScenarioRegistries registries;
    private final ConfigReader reader;
    private final ScenarioChecks checks;
    private final boolean stored;
    private final boolean fitsLengths;
    private final boolean fitsPenalty;

    /** Creates a reader with all built-in policies and models, and the programs that the user has allowed. */
    public ScenarioReader() {
        this(ScenarioRegistries.standard());
    }

    public ScenarioReader(ScenarioRegistries registries) {
        this(registries, OwnPrograms.allowed());
    }

    /**
     * Creates a reader.
     *
     * @param programs loads the user's programs that a scenario names
     */
    public ScenarioReader(ScenarioRegistries registries, OwnPrograms programs) {
        this(registries, programs, false, true, true);
    }

    /**
     * Creates a reader for the scenario of stored results. A new study is refused for some settings only because they
     * may mislead. This reader accepts those settings, with the meaning that they had in the stored run. It does not
     * derive the mode from the settings, because the manifest records the mode.
     *
     * @param fitsLengths whether the default warm-up and duration follow the faults and the other points of a sweep,
     *     which they did not up to version 0.12
     * @param fitsPenalty whether churn and faults change the default penalty, which they did not up to version 0.17
     */
    public static ScenarioReader ofStored(
            ScenarioRegistries registries, OwnPrograms programs, boolean fitsLengths, boolean fitsPenalty) {
        return new ScenarioReader(registries, programs, true, fitsLengths, fitsPenalty);
    }

    private ScenarioReader(
            ScenarioRegistries registries,
            OwnPrograms programs,
            boolean stored,
            boolean fitsLengths,
            boolean fitsPenalty) {
        this.registries = registries;
        this.stored = stored;
        this.fitsLengths = fitsLengths;
        this.fitsPenalty = fitsPenalty;
        Format format = ScenarioFormat.of(registries, programs);
        this.checks = new ScenarioChecks(registries);
        this.reader = new ConfigReader(format, checks);
    }

    /**
     * Reads a scenario file with all its swept settings, and returns one scenario for each combination of their
     * values.
     *
     * @param overrides the values of {@code --set}, such as {@code network.loss=1%}
     */
    public Checked<Sweep> readSweep(Path file, List<String> overrides) {
        Checked<Source> source = Source.read(file);
        return source.value() == null
                ? Checked.failed(source.problems())
                : readSweep(file, source.value(), GivenSetting.sets(overrides));
    }

    /**
     * Reads a sweep from text. Paths in the text are relative to the folder of {@code file}.
     *
     * @param directory the base of relative paths in overrides
     */
    public Checked<Sweep> readSweep(Path file, String text, List<String> overrides, Path directory) {
        return readSweep(file, text, overrides, directory, UnaryOperator.identity());
    }

    /**
     * Reads a sweep from text whose input files may have moved.
     *
     * @param relocation maps an absolute path that the scenario or an override names to the file's current path
     */
    public Checked<Sweep> readSweep(
            Path file, String text, List<String> overrides, Path directory, UnaryOperator<Path> relocation) {
        List<GivenSetting> given = GivenSetting.sets(overrides, directory).stream()
                .map(setting -> new GivenSetting(setting.source().relocated(relocation), setting.path()))
                .toList();
        return readSweep(file, Source.file(file, text).relocated(relocation), given);
    }

    /** Returns a valid scenario with its overrides as one text, which may be saved in any folder. */
    public String merged(Path file, String text, List<String> overrides) {
        Source source = Source.file(file, text);
        return reader.merged(source, CompareBlock.withoutStaleDirection(reader, source, GivenSetting.sets(overrides)));
    }

    private Checked<Sweep> readSweep(Path file, Source source, List<GivenSetting> given) {
        Function<List<GivenSetting>, Checked<Sweep>> inMode =
                over -> MessageDefaults.fit(reader, source, over, fitted -> readPoints(file, source, fitted));
        if (stored) {
            return inMode.apply(given);
        }
        Checked<Sweep> read = ModeDefault.fit(reader, source, given, inMode);
        List<Problem> problems = read.value() == null ? List.of() : misleading(read.value());
        return problems.isEmpty() ? read : Checked.failed(problems);
    }

    /** Returns an error for each setting that could run, but would give misleading results. */
    private static List<Problem> misleading(Sweep sweep) {
        Map<String, Problem> problems = new LinkedHashMap<>();
        Stream.concat(
                        SweepChecks.idleAxes(sweep),
                        sweep.scenarios().values().stream()
                                .flatMap(point -> Stream.concat(
                                        BareShares.problems(point), NetworkChecks.generatedBandwidths(point))))
                .forEach(problem -> problems.putIfAbsent(problem.text(), problem));
        return List.copyOf(problems.values());
    }

    private Checked<Sweep> readPoints(Path file, Source source, List<GivenSetting> given) {
        List<GivenSetting> over = CompareBlock.withoutStaleDirection(reader, source, given);
        Checked<Scenario> base = base(file, source, over);
        Scenario scenario = base.value();
        if (scenario == null) {
            return Checked.failed(base.problems());
        }
        Map<Point, Scenario> scenarios = new LinkedHashMap<>();
        Map<String, Problem> problems = new LinkedHashMap<>();
        for (Point point : Sweep.points(scenario.axes())) {
            Checked<Scenario> there = scenario.axes().isEmpty()
                    ? base
                    : read(file, source, at(point, scenario.axes(), over), point, scenario.axes());
            if (there.value() == null) {
                there.problems().forEach(problem -> problems.putIfAbsent(problem.text(), problem));
            } else {
                scenarios.put(point, there.value());
            }
        }
        Sweep sweep = new Sweep(scenario, scenarios);
        if (problems.isEmpty()) {
            new CompareBlock(sweep).problems(over).forEach(problem -> problems.put(problem.text(), problem));
        }
        if (!problems.isEmpty()) {
            return Checked.failed(List.copyOf(problems.values()));
        }
        Sweep timed = fitsLengths ? withFittedLengths(sweep, file, source, over) : sweep;
        return Checked.of(fitsPenalty ? PenaltyKey.withDefault(timed) : timed);
    }

    /**
     * Applies the {@link RunLengths}. If they exceed a limit at any point, the sweep stays unchanged and gets a note.
     */
    private Sweep withFittedLengths(Sweep sweep, Path file, Source source, List<GivenSetting> over) {
        RunLengths lengths = new RunLengths(sweep);
        if (lengths.areFitted()) {
            return sweep;
        }
        List<Axis> axes = sweep.base().axes();
        Map<Point, Scenario> scenarios = new LinkedHashMap<>();
        for (Map.Entry<Point, Scenario> each : sweep.scenarios().entrySet()) {
            List<GivenSetting> given = at(each.getKey(), axes, over);
            Scenario fitted = given.addAll(lengths.changes(each.getValue()))
                    ? read(file, source, given, each.getKey(), axes).value()
                    : each.getValue();
            if (fitted == null) {
                return sweep;
            }
            scenarios.put(each.getKey(), fitted);
        }
        List<GivenSetting> given = new ArrayList<>(over);
        given.addAll(lengths.changes(sweep.base()));
        Scenario base = axes.isEmpty()
                ? scenarios.get(Point.NONE)
                : base(file, source, given).value();
        return new Sweep(base == null ? sweep.base() : base, scenarios);
    }

    /**
     * Reads the scenario without applying its axes (the swept settings). If a required value, such as a data file, is
     * given only by an axis, the first value of each axis is used.
     */
    private Checked<Scenario> base(Path file, Source source, List<GivenSetting> over) {
        Checked<Scenario> base = read(file, source, over, Point.NONE, List.of());
        List<Axis> axes = base.value() == null ? reader.axes(source, over, "sweep") : List.of();
        if (axes.isEmpty()
                || base.problems().stream().anyMatch(problem -> problem.code().equals(ScenarioCodes.NO_SUCH_AXIS))) {
            return base;
        }
        Checked<Scenario> first = read(file, source, at(Sweep.first(axes), axes, over), Point.NONE, List.of());
        return first.value() == null ? base : first;
    }

    private static List<GivenSetting> at(Point point, List<Axis> axes, List<GivenSetting> over) {
        List<GivenSetting> given = new ArrayList<>(over);
        axes.forEach(axis -> given.add(GivenSetting.axis(axis, point.values().getOrDefault(axis.name(), ""))));
        return given;
    }

    /** @param axes those of the sweep if {@code given} has replaced their values by a point's; otherwise empty */
    private Checked<Scenario> read(Path file, Source source, List<GivenSetting> given, Point point, List<Axis> axes) {
        Checked<Section> section = reader.readGiven(source, given);
        List<GivenSetting> all = new ArrayList<>(given);
        boolean matched = section.value() != null
                && TodaysLinks.KEY.equals(section.value().word("k"));
        if (section.value() != null && all.addAll(StartDegree.settings(section.value()))) {
            section = reader.readGiven(source, all);
        }
        if (section.value() != null && all.addAll(AlternativePolicies.settings(section.value(), registries))) {
            section = reader.readGiven(source, all);
        }
        if (section.value() != null && section.value().word("peers") != null) {
            all.addAll(MeasuredPeers.numbers(section.value(), registries));
            section = reader.readGiven(source, all);
        }
        if (section.value() != null && all.addAll(PeerTableKey.settings(section.value()))) {
            section = reader.readGiven(source, all);
        }
        if (section.value() == null) {
            return Checked.failed(section.problems());
        }
        Section root = section.value();
        List<Problem> ofTable = PeerTableKey.problems(
                root,
                () -> NetworkChecks.latency(root.section("network"), registries),
                registries.preferences(),
                root.sections(GroupFormat.KEY).values());
        if (!ofTable.isEmpty()) {
            return Checked.failed(ofTable);
        }
        Scenario scenario = scenario(
                section.value(), stem(file), source.text(), axes.isEmpty() ? Modes.axes(section.value()) : axes);
        // The other checks would report what follows from a random assignment, such as too few nodes for the peers.
        List<Problem> unmatched = stored ? List.of() : MatchedFiles.problems(scenario, section.value());
        if (!unmatched.isEmpty()) {
            return Checked.failed(unmatched);
        }
        List<Problem> problems = ListChecks.problems(scenario, section.value());
        problems.addAll(new DataCoverageChecks(scenario, point).problems(section.value()));
        problems.addAll(ApplicationChecks.problems(scenario, section.value()));
        problems.addAll(MeasuresKey.problems(scenario, section.value()));
        // The base of a sweep has no simulations of its own.
        SelectedSimulations simulations = new SelectedSimulations(section.value(), point);
        boolean runs = point.values().size() == scenario.axes().size()
                && simulations.stream().findAny().isPresent();
        if (runs) {
            problems.addAll(scenario.where() == Condition.ALL ? List.of() : checks.problems(simulations));
            problems.addAll(ModeSupport.problems(scenario, simulations));
            problems.addAll(UpkeepRules.problems(scenario, simulations));
            problems.addAll(ForwardingKey.sizeProblems(scenario, simulations));
            problems.addAll(MessagesBlock.problems(scenario, section.value()));
        }
        problems.addAll(GroupNetworkChecks.problems(scenario, simulations, runs));
        problems.addAll(problems.isEmpty() ? StartKey.problems(scenario, section.value(), point) : List.of());
        scenario = StartKey.withBaseline(scenario, section.value());
        scenario = problems.isEmpty() ? StartKey.withAllLinks(scenario, point) : scenario;
        scenario = problems.isEmpty()
                ? TodaysLinks.added(scenario, section.value(), matched, registries, problems)
                : scenario;
        // Earlier results must still be repeatable, even if their study would now be refused.
        problems.addAll(stored ? List.of() : StartKey.directionProblems(scenario, section.value()));
        problems.addAll(stored || !problems.isEmpty() ? List.of() : IdleTraces.problems(scenario, section.value()));
        problems.addAll(
                stored || !problems.isEmpty() ? List.of() : TodaysLinks.directionProblems(scenario, section.value()));
        scenario = problems.isEmpty() ? MatchedFiles.noted(scenario) : scenario;
        problems.addAll(problems.isEmpty() ? ChangePolicies.problems(scenario, section.value()) : List.of());
        checkAssertedPolicies(scenario, section.value(), problems);
        return problems.isEmpty() ? Checked.of(scenario) : Checked.failed(problems);
    }

    /** Reports assertions about policies or groups that the scenario does not have. */
    private static void checkAssertedPolicies(Scenario scenario, Section section, List<Problem> problems) {
        List<String> labels =
                scenario.policies().stream().map(Scenario.Chosen::label).toList();
        scenario.assertions().stream()
                .flatMap(assertion ->
                        assertion.problems(labels, scenario.groups().names()).stream())
                .distinct()
                .sorted()
                .forEach(message -> problems.add(section.problem(ScenarioCodes.NO_ASSERTION, "assert", message)));
    }

    private static String stem(Path file) {
        Path last = file.getFileName();
        return last == null ? "scenario" : last.toString().replaceFirst("\\.ya?ml$", "");
    }

    private Scenario scenario(Section section, String fileName, String text, List<Axis> axes) {
        Parameters top = section.parameters();
        SpeedUp speedUp = SpeedUp.of(section);
        List<Setting> settings = ProtocolBlock.withDefaults(
                section.settings().stream().map(Modes::unwrapped).toList(), Modes.anyNodes(section, axes));
        NetworkModels network = network(
                section.section("network"),
                PeerTableKey.latency(section, NetworkChecks.latency(section.section("network"), registries)),
                speedUp);
        Preference preference = preference(section);
        List<Scenario.Chosen<WiringPolicy>> policies = chosen(section, "policies", registries.policies()).stream()
                .map(each -> new Scenario.Chosen<>(each.selection(), LinksKey.adapted(each.made(), section)))
                .toList();
        Groups groups = GroupFormat.read(section, registries);
        return new Scenario(
                top.text("name").isBlank() ? fileName : top.text("name"),
                top.text("description").strip(),
                Assertion.parseAll(top.text("assert")),
                Modes.of(section).get(0) != Mode.GAME,
                top.choice("workload").equals("flood"),
                section.sweep("peers"),
                section.sweep("k"),
                chosen(section, "metric", registries.metrics()),
                policies,
                preference,
                PenaltyKey.read(top),
                top.integer("seeds"),
                top.integer("seed"),
                network,
                speedUp.game(section.section("game")),
                new Parameters(PeerConfig.parameters(), speedUp.protocol(ProtocolBlock.values(settings))),
                speedUp.timing(top),
                top.choice("engine").equals("quick"),
                speedUp.churn(section.made("churn", registries.churns(), ChurnModel.class)),
                section.selections("faults").stream()
                        .map(fault -> speedUp.fault(fault).create(registries.faults()))
                        .toList(),
                Misbehaviour.from(section.section("misbehaviour").parameters()),
                applications(section),
                axes,
                Condition.parse(top.text("where")),
                files(section),
                Stream.concat(data(section, network, preference).stream(), linkFiles(policies, groups))
                        .toList(),
                text,
                settings,
                groups,
                MessagesBlock.read(section),
                MeasuresKey.read(section),
                StartKey.read(section),
                PeerTableKey.read(section));
    }

    private List<Application> applications(Section section) {
        List<Application> applications = new ArrayList<>(made(section, "applications", registries.applications()));
        for (int i = 0; i < applications.size(); i++) {
            Section item = section.item("applications", i);
            if (applications.get(i) instanceof Propagation propagation && item.has(ForwardingKey.NAME)) {
                applications.set(
                        i,
                        propagation.withRule(
                                ForwardingKey.read(item, propagation.uplinks().mbps())));
            }
        }

        return applications;
    }

    private Preference preference(Section section) {
        Preference preference = PeerTableKey.preference(section, registries.preferences());
        if (preference instanceof TablePreference table
                && section.selection("preferences").values().get("file") instanceof Path file) {
            WeightRows read = WeightRows.read(file);
            return new NodePreference(table, new NodeValues(file, "weight", read.names(), read.entries(), null));
        }
        return preference;
    }

    /**
     * Returns the data files and programs that affect every simulation of the run. The files of a policy or metric are
     * excluded, because they affect only the simulations that use that policy or metric.
     */
    private static List<Path> files(Section section) {
        List<Path> files = new ArrayList<>(section.filesWithout("policies"));
        for (Selection model : List.of(section.section("network").selection("latency"), section.selection("churn"))) {
            if (model.program() != null) {
                files.addAll(model.program().files());
            }
        }
        files.addAll(GroupFormat.programFiles(section));
        files.addAll(MessagesBlock.programFiles(section));
        for (int i = 0; i < section.selections("applications").size(); i++) {
            files.addAll(ForwardingKey.programFiles(section.item("applications", i)));
        }
        return files;
    }

    private List<FileSummary> data(Section section, NetworkModels network, Preference preference) {
        List<FileSummary> data = new ArrayList<>(network.data());
        data.addAll(section.made("churn", registries.churns(), ChurnModel.class).data());
        section.sections(GroupFormat.KEY).values().stream()
                .filter(group -> group.has("churn"))
                .forEach(group -> data.addAll(group.made("churn", registries.churns(), ChurnModel.class)
                        .data()));
        if (preference instanceof Stakes stakes) {
            data.add(stakes.summary());
        } else if (section.selection("preferences").values().get("file") instanceof Path file) {
            data.add(WeightRows.read(file).summary());
        }
        return data;
    }

    private static Stream<FileSummary> linkFiles(List<Scenario.Chosen<WiringPolicy>> policies, Groups groups) {
        return Stream.concat(
                        policies.stream().map(Scenario.Chosen::made),
                        groups.policies().stream().map(Group.Policy::made))
                .filter(LinksFromFile.class::isInstance)
                .map(policy -> ((LinksFromFile) policy).summary());
    }

    private static <T> List<Scenario.Chosen<T>> chosen(Section section, String key, Registry<T> registry) {
        return section.selections(key).stream()
                .map(selection -> new Scenario.Chosen<>(selection, selection.create(registry)))
                .toList();
    }

    private static <T> List<T> made(Section section, String key, Registry<T> registry) {
        return chosen(section, key, registry).stream()
                .map(Scenario.Chosen::made)
                .toList();
    }

    private NetworkModels network(Section network, LatencyModel latency, SpeedUp speedUp) {
        return new NetworkModels(
                NetworkChecks.onHosts(latency, network),
                network.made("jitter", registries.jitters(), JitterModel.class),
                network.made("load", registries.loads(), LoadModel.class),
                network.made("bandwidth", registries.bandwidths(), BandwidthModel.class),
                network.parameters().number("loss"),
                speedUp.factor());
    }
}
