package egoist.sim.scenario;

import egoist.config.GivenSetting;
import egoist.config.Key;
import egoist.config.Section;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.protocol.parameter.Parameter;
import egoist.sim.data.DataException;
import egoist.sim.data.FileSummary;
import egoist.sim.data.LinkFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives the rivals of a real overlay as many links as it has, in the same directions. This resolves {@code k: today}
 * and {@code today-both-ways}.
 *
 * @param degrees the k that gives a rival about as many links as the overlay has, or else the next lower and higher k
 * @param bothWays whether the overlay's links carry traffic in both directions
 */
record TodaysRivals(List<Integer> degrees, boolean bothWays) {
    static final String BOTH_WAYS_KEY = "today-both-ways";

    /** The values of {@code k: today} if the present links are unknown. */
    static final String USUAL_DEGREES = "2..4";

    /** A few links beyond k, such as those that are just being replaced, do not call for a larger k. */
    private static final double ENOUGH_LINKS = 0.97;

    /** Reports do not count rows as equal if one has a smaller share of the other's links. */
    private static final double EQUAL_LINKS = 0.95;

    /** The two ends announce a new link at different times, so a few two-way links can lack their reverse. */
    private static final double MIN_MUTUAL_SHARE = 0.9;

    static Key key() {
        return new Key(
                BOTH_WAYS_KEY,
                new Shape.Several(new Shape.Scalar(Parameter.text(BOTH_WAYS_KEY, null, "")), "names"),
                null,
                false,
                "the names of policies that replace the file's 'policies' if the links of 'today' are used both ways");
    }

    /** Returns nothing if the links are missing or unreadable, which {@link TodaysLinks} reports. */
    static Optional<TodaysRivals> beside(FileSummary delays) {
        Set<List<String>> links;
        try {
            links = LinkFile.read(TodaysLinks.links(delays)).links().values().stream()
                    .flatMap(List::stream)
                    .map(link -> List.of(link.from(), link.to()))
                    .collect(Collectors.toSet());
        } catch (DataException e) {
            return Optional.empty();
        }
        long mutual = links.stream()
                .filter(link -> links.contains(List.of(link.get(1), link.get(0))))
                .count();
        double mean = (double) links.size() / delays.understood().nodes();
        int degree = (int) Math.max(Math.rint(mean), Math.ceil(ENOUGH_LINKS * mean));
        boolean bothWays = mutual >= MIN_MUTUAL_SHARE * links.size();
        // A peer opens at least one link, and a two-way link counts twice.
        boolean between = mean < EQUAL_LINKS * degree && degree > (bothWays ? 2 : 1);
        return Optional.of(new TodaysRivals(between ? List.of(degree - 1, degree) : List.of(degree), bothWays));
    }

    /** Returns the degrees as a value of {@code k}. */
    String degreesText() {
        return degrees.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns the overrides that resolve both keys. Policies from the command line are kept. */
    static List<GivenSetting> settings(Section scenario, ScenarioRegistries registries) {
        boolean needsDegree = scenario.word("k") != null;
        boolean hasPolicies = scenario.has(BOTH_WAYS_KEY)
                && scenario.origin("policies").source().kind() == Source.Kind.FILE;
        if (!needsDegree && !hasPolicies) {
            return List.of();
        }
        Optional<TodaysRivals> rivals = NetworkChecks.latency(scenario.section("network"), registries).data().stream()
                .findFirst()
                .flatMap(TodaysRivals::beside);
        List<GivenSetting> given = new ArrayList<>();
        if (needsDegree) {
            String degrees = rivals.map(TodaysRivals::degreesText).orElse(USUAL_DEGREES);
            given.add(GivenSetting.flag("k: " + TodaysLinks.KEY, "k", degrees));
        }
        if (hasPolicies && rivals.filter(TodaysRivals::bothWays).isPresent()) {
            given.add(GivenSetting.flag(BOTH_WAYS_KEY, "policies", String.join(",", scenario.texts(BOTH_WAYS_KEY))));
        }
        return given;
    }
}
