package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.protocol.error.internal.RefusalException;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.data.FileSummary;
import egoist.sim.sweep.Point;
import egoist.sim.wiring.internal.LinksFromFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The key {@code today}, which adds the present links of a real overlay to the policies. */
final class TodaysLinks {
    /** The key, and the label of the added policy. */
    static final String KEY = "today";

    private TodaysLinks() {}

    static Parameter parameter() {
        return Parameter.flag(
                KEY,
                false,
                "adds a row 'today' with a real overlay's links, if NAME.links.csv lies beside the delays NAME.csv; 'sim"
                        + " record' and 'node measurements' write both");
    }

    /** Returns the delays of a scenario that asks for the row and names a file of its own. */
    private static Optional<FileSummary> delays(Scenario scenario) {
        boolean wanted = scenario.setting(KEY).equals("true")
                && !scenario.setting("network.latency.file").isEmpty();
        return wanted ? scenario.network().latency().data().stream().findFirst() : Optional.empty();
    }

    static Path links(FileSummary delays) {
        return delays.file()
                .resolveSibling(String.valueOf(delays.file().getFileName()).replaceFirst("(?i)(\\.csv)?(\\.gz)?$", "")
                        + ".links.csv");
    }

    /** Returns why the row is left out; empty if it is not. */
    private static String obstacle(Scenario scenario, FileSummary delays) {
        int members = delays.understood().nodes();
        if (!Files.isRegularFile(links(delays))) {
            return "there is no " + links(delays).getFileName() + " beside the delays";
        }
        if (scenario.partialViews()) {
            return "peers with partial views cannot follow a file of links";
        }
        if (scenario.network().latency().maxPeers() < members) {
            return "some of the " + members
                    + " members are left out for missing delays; 'network.latency.coverage: 0' keeps them";
        }
        if (!scenario.peers().equals(List.of(members))
                || !scenario.groups().isEmpty()
                || scenario.game().newcomers() > 0) {
            return "it needs exactly the " + members + " members as peers, without groups or newcomers";
        }
        return "";
    }

    static List<String> notes(Scenario scenario) {
        FileSummary delays = delays(scenario).orElse(null);
        if (delays == null) {
            return List.of();
        }
        String why = obstacle(scenario, delays);
        if (!why.isEmpty()) {
            return List.of("the row '" + KEY + "' with the overlay's present links is left out: " + why);
        }
        return TodaysRivals.beside(delays).stream()
                .filter(rivals ->
                        rivals.degrees().size() > 1 || !scenario.degrees().equals(rivals.degrees()))
                .map(rivals -> "the row '" + KEY + "' has the same links whatever k is; "
                        + (rivals.degrees().size() == 1
                                ? "its rivals have as many only with k = " + rivals.degreesText()
                                : "their number lies between those for k = "
                                        + rivals.degreesText().replace(",", " and ")))
                .toList();
    }

    /** Returns the scenario with the row, if it asks for one and can have it. An unusable file becomes a problem. */
    static Scenario added(Scenario scenario, Section section, ScenarioRegistries registries, List<Problem> problems) {
        FileSummary delays = delays(scenario).orElse(null);
        if (delays == null
                || !obstacle(scenario, delays).isEmpty()
                || scenario.policies().stream()
                        .anyMatch(policy -> policy.label().equals(KEY))) {
            return scenario;
        }
        Selection selection = new Selection(
                "wirings",
                KEY,
                Map.of("file", links(delays), "links", "one-way", "numbers", "nodes", "any-degree", true));
        try {
            WiringPolicy policy = selection.create(registries.policies());
            LinksFromFile file = (LinksFromFile) policy;
            SeedWorld world = new SeedWorld(scenario, scenario.peers().get(0), 0);
            file.in(world.links(scenario.metrics().get(0).name(), 1, Point.NONE, world.peersWith(group -> true)));
            List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(scenario.policies());
            policies.add(new Scenario.Chosen<>(selection, policy));
            return new ScenarioBuilder()
                    .from(scenario)
                    .policies(policies)
                    .data(Stream.concat(scenario.data().stream(), Stream.of(file.summary()))
                            .toList())
                    .build();
        } catch (RefusalException e) {
            problems.add(section.problem(
                    ConfigCodes.FILE,
                    KEY,
                    String.valueOf(e.getMessage()),
                    "'--set " + KEY + "=false' leaves these links out"));
            return scenario;
        }
    }
}
