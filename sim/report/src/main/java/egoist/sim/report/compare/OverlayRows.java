package egoist.sim.report.compare;

import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The rows that {@code egoist sim what-if} compares: the present links of a real overlay, and each policy with the k
 * that it would get. They form one ranking although their k differs. That ranking and the recommendation both take
 * their rows and their baseline from here, so that they cannot disagree.
 *
 * @param links the mean number of directed links of each row
 * @param baseline the present links. For a new overlay, the policy that it would get by default
 * @param running the row of the policy that the nodes run, if that is known
 * @param facts the manifest's field {@link #FACTS}
 */
public record OverlayRows(
        Map<Treatment, Double> links, Treatment baseline, Optional<Treatment> running, JsonNode facts) {
    /** The field of the manifest that says what the overlay runs, and which rows can be deployed. */
    public static final String FACTS = "today";

    /** The label of the present links. */
    static final String TODAY = "today";

    /** Returns nothing for other studies, and for a part of one, whose missing rows could change the verdict. */
    public static Optional<OverlayRows> of(ResultFolder folder) {
        JsonNode facts = folder.manifest().path(FACTS);
        if (!facts.isObject() || isPartial(folder.manifest())) {
            return Optional.empty();
        }
        // The present links and a mesh are the same with every k, and get one row.
        Map<List<Object>, Summary.Row> distinct = new LinkedHashMap<>();
        folder.summary().stream()
                .sorted(Comparator.comparingInt(Summary.Row::degree))
                .forEach(row -> distinct.putIfAbsent(
                        List.of(row.policy(), row.metric(), hasDegree(row.treatment(), facts) ? row.degree() : 0),
                        row));
        Map<Treatment, Double> links = new LinkedHashMap<>();
        distinct.values().forEach(row -> links.put(row.treatment(), row.value(ResultColumn.DIRECTED_LINKS)));
        List<Summary.Row> byDelay = distinct.values().stream()
                .filter(row -> row.metric().equals("delay"))
                .toList();
        Optional<Treatment> running = byDelay.stream()
                .map(Summary.Row::treatment)
                .filter(row -> names(facts.path("running"), "row_", row))
                .findAny();
        return byDelay.stream()
                .filter(row -> row.policy().equals(TODAY))
                .findAny()
                .or(() -> firstChoice(byDelay, facts))
                .map(baseline -> new OverlayRows(links, baseline.treatment(), running, facts));
    }

    public static boolean isPartial(JsonNode manifest) {
        return !manifest.path("status").asString("").equals("complete")
                || !(manifest.path("shard").asString("") + manifest.path("only").asString("")).isEmpty();
    }

    /** Returns the row that others must beat for a new overlay: the recommended policy with the least k, or else the best one. */
    private static Optional<Summary.Row> firstChoice(List<Summary.Row> rows, JsonNode facts) {
        return rows.stream()
                .filter(row -> hasDegree(row.treatment(), facts)
                        && policy(row.treatment(), facts)
                                .path("obstacle")
                                .asString("")
                                .isEmpty())
                .min(Comparator.<Summary.Row, Boolean>comparing(
                                row -> !PolicyProfile.orOwn(row.policy()).has(PolicyProfile.Trait.AVOIDS_HUBS))
                        .thenComparingInt(Summary.Row::degree)
                        .thenComparingDouble(row -> row.value(ResultColumn.UNREACHABLE_SHARE))
                        .thenComparingDouble(row -> row.value(ResultColumn.PATH_COST)));
    }

    /** Returns the facts on a row's policy; a missing node for the present links, and for planned changes to them. */
    public JsonNode policy(Treatment row) {
        return policy(row, facts);
    }

    private static JsonNode policy(Treatment row, JsonNode facts) {
        return facts.path("rows")
                .valueStream()
                .filter(each -> names(each, "", row))
                .findAny()
                .orElse(facts.path(""));
    }

    private static boolean hasDegree(Treatment row, JsonNode facts) {
        return !Treatment.isMesh(row.policy()) && !policy(row, facts).isMissingNode();
    }

    /** Returns the candidates that are rows. The baseline comes before other rows of its policy, which makes it the reference. */
    List<Candidate> among(List<Candidate> all) {
        return all.stream()
                .filter(each -> links.containsKey(each.treatment()))
                .sorted(Comparator.comparing(each -> !each.treatment().equals(baseline)))
                .toList();
    }

    /** Returns a row's k as a table shows it; empty if k does not change the row's links. */
    String degree(Treatment row) {
        return hasDegree(row, facts) ? Integer.toString(row.degree()) : "";
    }

    /** Returns a row's name as a table shows it. */
    String label(Treatment row) {
        return running.filter(row::equals).isPresent()
                ? facts.path("running").path("policy").asString("") + " (running)"
                : row.policy();
    }

    private static boolean names(JsonNode row, String prefix, Treatment treatment) {
        return row.path(prefix + "policy").asString("").equals(treatment.policy())
                && row.path(prefix + "k").asInt(0) == treatment.degree();
    }
}
