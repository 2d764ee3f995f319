package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.changes.BestChanges;
import egoist.sim.changes.LinkedDelays;
import egoist.sim.data.FileSummary;
import egoist.sim.data.NamePair;
import egoist.sim.input.NumberMeaning;
import egoist.sim.policy.LinksFromFile;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.UntouchedLinks;
import egoist.sim.sweep.Point;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements the scenario key {@code today}, which adds the current links of a real overlay to an experiment. These
 * links are a baseline for the simulated neighbour selection policies. If the scenario reads its delays from
 * {@code office.csv}, for example, the links are read from {@code office.links.csv} in the same folder. If the links
 * cannot be compared with the simulations, this class tells the user why.
 */
final class TodaysLinks {
    /** The key, and the label of the added policy. */
    static final String KEY = PresentOverlay.TODAY;

    static final String CHANGES_KEY = "today-changes";

    private TodaysLinks() {}

    static Parameter parameter() {
        return Parameter.flag(
                KEY,
                false,
                "adds a row 'today' with a real overlay's links, if NAME.links.csv lies beside the delays NAME.csv; 'sim"
                        + " record' and 'node measurements' write both, and NAME.members.csv, which adds the running policy");
    }

    static Parameter changes() {
        return Parameter.integer(
                CHANGES_KEY,
                0,
                0,
                BestChanges.MAX_CHANGES,
                "adds a row in mode game that improves the links of 'today' by this many new ones, unless NAME.members.csv shows that they are Egoist's");
    }

    static Parameter direction() {
        return Parameter.choice(
                PresentOverlay.DIRECTION_KEY,
                "one-way",
                List.of("one-way", PresentOverlay.BOTH_WAYS),
                "the direction in which each row of NAME.links.csv carries traffic");
    }

    /** Returns the delays of a scenario that asks for the row and names a file of its own. */
    private static Optional<FileSummary> delays(Scenario scenario) {
        boolean wanted = scenario.setting(KEY).equals("true")
                && !scenario.setting("network.latency.file").isEmpty();
        return wanted ? scenario.network().latency().data().stream().findFirst() : Optional.empty();
    }

    private static Path links(FileSummary delays) {
        return PresentOverlay.beside(delays, "links");
    }

    private static PresentOverlay overlay(Scenario scenario, FileSummary delays) {
        return PresentOverlay.read(delays, scenario.setting(PresentOverlay.DIRECTION_KEY));
    }

    /** Returns why the row is left out; empty if it is not. */
    private static String obstacle(Scenario scenario, FileSummary delays) {
        int members = delays.understood().nodes();
        if (!Files.isRegularFile(links(delays))) {
            return "there is no " + links(delays).getFileName()
                    + " beside the delays; list the present links in it, as from,to";
        }

        if (scenario.network().latency().maxPeers() < members) {
            return "some of the " + members
                    + " members are left out for missing delays; 'network.latency.coverage: 0' keeps them";
        }
        if (!scenario.peers().equals(List.of(members))
                || !scenario.groups().isEmpty()
                || scenario.game().newcomers() > 0) {
            return "the peers must be exactly the " + members + " members, without groups or newcomers";
        }
        return "";
    }

    static Optional<String> whyLeftOut(Scenario scenario) {
        return delays(scenario)
                .map(delays -> obstacle(scenario, delays))
                .filter(why -> !why.isEmpty())
                .map(why -> "it needs the row '" + KEY + "', but " + why);
    }

    static List<String> notes(Scenario scenario) {
        FileSummary delays = delays(scenario).orElse(null);
        if (delays == null) {
            return List.of();
        }
        if (!Files.exists(links(delays))
                && !scenario.setting(PresentOverlay.NEW_DEGREE_KEY).equals("0")) {
            return List.of();
        }
        String why = obstacle(scenario, delays);
        if (!why.isEmpty()) {
            return List.of("the row '" + KEY + "' with the overlay's present links is left out: " + why);
        }
        AlternativePolicies alternatives = new AlternativePolicies(overlay(scenario, delays));
        int degree = alternatives.degree(alternatives.overlay().isBothWays());
        return scenario.degrees().contains(degree)
                ? List.of()
                : List.of("the row '" + KEY
                        + "' has the same links whatever k is; the other policies have as many only with k = "
                        + degree);
    }

    /**
     * Returns the scenario with the row, if it asks for one and can have it. An unusable file becomes a problem.
     *
     * @param matched whether the scenario has {@code k: today}
     */
    static Scenario added(
            Scenario scenario,
            Section section,
            boolean matched,
            ScenarioRegistries registries,
            List<Problem> problems) {
        FileSummary delays = delays(scenario).orElse(null);
        if (delays == null || !obstacle(scenario, delays).isEmpty()) {
            return scenario;
        }
        try {
            PresentOverlay overlay = overlay(scenario, delays);
            if (scenario.policies().stream().anyMatch(policy -> policy.label().equals(KEY))) {
                return scenario;
            }
            Scenario extended = withRow(scenario, section.parameters().integer(CHANGES_KEY), overlay, registries);
            // All points of a sweep share one selection of simulations, although they may be about different overlays.
            return scenario.axes().isEmpty() ? new AlternativePolicies(overlay).added(extended, matched) : extended;
        } catch (RefusalException e) {
            problems.add(section.problem(
                    ConfigCodes.FILE,
                    KEY,
                    String.valueOf(e.getMessage()),
                    "'--set " + KEY + "=false' leaves these links out"));
            return scenario;
        }
    }

    /** Asks for the direction of links that seem to be listed once. The scenario must have no other problem. */
    static List<Problem> directionProblems(Scenario scenario, Section section) {
        return delays(scenario)
                .filter(delays -> section.origin(PresentOverlay.DIRECTION_KEY).isDefault()
                        && obstacle(scenario, delays).isEmpty()
                        && overlay(scenario, delays).listsEachLinkOnce())
                .map(delays -> List.of(section.problem(
                        ConfigCodes.FILE,
                        KEY,
                        links(delays).getFileName()
                                + " has no link in both directions; as one-way links, they leave pairs without a path",
                        "add '--set today-links=both-ways', or '--set today-links=one-way' if that is true")))
                .orElse(List.of());
    }

    private static Scenario withRow(
            Scenario scenario, int changes, PresentOverlay overlay, ScenarioRegistries registries) {
        String direction = scenario.setting(PresentOverlay.DIRECTION_KEY);
        Selection selection = new Selection(
                "wirings",
                KEY,
                Map.of("file", overlay.linkFile(), "links", direction, "numbers", "nodes", "any-degree", true));
        WiringPolicy policy = selection.create(registries.policies());
        LinksFromFile file = (LinksFromFile) policy;
        SeedNetwork network = new SeedNetwork(scenario, scenario.peers().get(0), 0);
        file.in(network.links(scenario.metrics().get(0).name(), 1, Point.NONE, network.peersWith(group -> true)));
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
        plannedChanges(scenario, changes, overlay, registries).ifPresent(policies::add);
        policies.add(new Scenario.Chosen<>(selection, scenario.partialViews() ? new UntouchedLinks(policy) : policy));

        LinkedDelays delays = linkedDelays(scenario, overlay, network);
        Scenario linked = scenario.with(delays.completed());
        List<FileSummary> data = new ArrayList<>(linked.data());
        data.add(file.summary());
        List<Path> files = new ArrayList<>(scenario.files());
        overlay.members().ifPresent(members -> files.add(members.file()));
        if (!linked.network().latency().equals(scenario.network().latency())) {
            files.add(overlay.linkFile());
        }
        Scenario extended = new ScenarioBuilder()
                .from(linked)
                .policies(policies)
                .data(data)
                .files(files)
                .build();
        return ChangePolicies.improving(extended, policy, selection.values(), delays.estimated());
    }

    /** Returns the entry that {@link #CHANGES_KEY} adds, unless the scenario lists its own. Egoist's nodes get a policy instead. */
    private static Optional<Scenario.Chosen<WiringPolicy>> plannedChanges(
            Scenario scenario, int changes, PresentOverlay overlay, ScenarioRegistries registries) {

        String name = PolicyProfile.nameOfOnly(PolicyProfile.Trait.PLANS_CHANGES);
        if (changes == 0
                || overlay.members().isPresent()
                || scenario.simulated()
                || !scenario.axes().isEmpty()
                || scenario.policies().stream()
                        .anyMatch(own ->
                                ChangePolicies.plansChanges(own) || own.label().equals(name))) {
            return Optional.empty();
        }
        Selection selection = new Selection(name, name, Map.of("changes", changes));
        WiringPolicy policy = selection.create(registries.policies());
        policy.admit(overlay.size(), 1);
        return Optional.of(new Scenario.Chosen<>(selection, policy));
    }

    private static LinkedDelays linkedDelays(Scenario scenario, PresentOverlay overlay, SeedNetwork network) {
        LinkedDelays delays = new LinkedDelays(scenario.network().latency(), network.peers, network.seeds);
        Map<NamePair, Integer> announced = overlay.announcedMicros();
        for (NamePair link : overlay.links()) {
            delays.add(
                    network.resolver().peers(link.from(), NumberMeaning.NODES)[0],
                    network.resolver().peers(link.to(), NumberMeaning.NODES)[0],
                    announced.getOrDefault(link, -1));
        }
        return delays;
    }
}
