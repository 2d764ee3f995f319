package egoist.sim.report.results;

import egoist.sim.application.propagation.Propagation;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.network.model.Stakes;
import egoist.sim.scenario.Scenario;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Says what the percentages in a run's times of messages are percentages of, such as the peers or the stake. A run
 * records this in its manifest, and rankings and charts read it from there.
 *
 * @param whole the words for all receivers
 * @param reduced the labels of the applications {@code propagation} in which a group has failed
 */
public record ShareBasis(String whole, List<String> reduced) {

    /** The basis of a run whose peers all count alike. */
    public static final ShareBasis PEERS = new ShareBasis("peers", List.of());

    private static final String STAKE = "stake";
    private static final String STAKES_FIELD = "stakes";
    private static final String REDUCED_FIELD = "propagation_without";

    /** Adds the fields that apply to the scenarios of a run to its manifest. */
    public static void record(Collection<Scenario> scenarios, Map<String, Object> manifest) {
        if (scenarios.stream().allMatch(scenario -> scenario.preference() instanceof Stakes)) {
            manifest.put(STAKES_FIELD, true);
        }
        List<String> reduced = scenarios.stream()
                .flatMap(scenario -> IntStream.range(0, scenario.applications().size())
                        .filter(index -> scenario.applications().get(index) instanceof Propagation propagation
                                && !propagation.without().isEmpty())
                        .mapToObj(scenario::applicationLabel))
                .distinct()
                .toList();
        if (!reduced.isEmpty()) {
            manifest.put(REDUCED_FIELD, reduced);
        }
    }

    public static ShareBasis in(JsonNode manifest) {
        String peers = manifest.path("weighted_peers").asBoolean(false) ? "weighted peers" : PEERS.whole;
        return new ShareBasis(
                manifest.path(STAKES_FIELD).asBoolean(false) ? STAKE : peers,
                manifest.path(REDUCED_FIELD)
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList());
    }

    /** Returns the words for the receivers of the application {@code propagation} with a label. */
    public String ofPropagation(String label) {
        return (reduced.contains(label) ? "remaining " : "") + whole;
    }

    /** Names the stake in the title of a result, if its percentage is one of the stake. */
    public String titled(String title, String result) {
        String of = MeasureLabels.plain(result).startsWith("propagation-")
                ? ofPropagation(MeasureLabels.label(result))
                : whole;
        return whole.equals(STAKE) ? title.replace("% have a message", "% of the " + of + " has a message") : title;
    }
}
