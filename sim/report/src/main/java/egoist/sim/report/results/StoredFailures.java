package egoist.sim.report.results;

import egoist.cli.Version;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.experiment.Simulation;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/**
 * Stores in {@code manifest.json} why simulations or their analysis programs failed, and later explains those failures
 * to a user who reads the incomplete results. Manifests written up to commit 945932fb contain no reasons.
 */
public final class StoredFailures {
    public static final String FIELD = "failures";

    private static final String MAY_PASS = "retry_may_help";

    private StoredFailures() {}

    /**
     * Returns the manifest's entry for a failure.
     *
     * @param live whether the simulation ran in real time, and so may end differently the next time
     */
    public static Map<String, Object> entry(Simulation simulation, RuntimeException failure, boolean live) {
        boolean ofMachine = failure.getCause() instanceof TimeoutException || failure.getCause() instanceof IOException;
        String reason = RefusalException.isRefusal(failure) ? String.valueOf(failure.getMessage()) : failure.toString();
        return new TreeMap<>(Map.of(
                "cell",
                simulation.toString(),
                "policy",
                simulation.label(),
                "seed",
                simulation.seed(),
                "reason",
                reason,
                MAY_PASS,
                live || ofMachine));
    }

    /** Returns the end of a message on an incomplete run: the first reason for the failure of each policy, and a remedy. */
    public static String explain(JsonNode manifest) {
        List<JsonNode> failures = manifest.path(FIELD).valueStream().toList();
        boolean ended = manifest.path("status").asString("").equals("partial");
        if (failures.isEmpty()) {
            return ended ? "; the run printed the reason" : howToResume(manifest);
        }
        Map<String, String> reasons = new LinkedHashMap<>();
        for (JsonNode failure : failures) {
            String reason =
                    failure.path("reason").asString("").lines().findFirst().orElse("");
            reasons.putIfAbsent(
                    failure.path("policy").asString(""), failure.path("cell").asString("") + ": " + reason);
        }
        int more = failures.size() - reasons.size();
        return ": " + String.join("; ", reasons.values())
                + (more == 0 ? "" : "; manifest.json lists " + more + " more")
                + (failures.stream().allMatch(failure -> failure.path(MAY_PASS).asBoolean(false))
                        ? "; the same command tries again, which may help"
                        : "; correct the cause before you run it again");
    }

    /** A run uses no simulations of another version, so that no result mixes two. */
    private static String howToResume(JsonNode manifest) {
        String version = manifest.path("egoist").asString(Version.text());
        return version.equals(Version.text())
                ? "; the same command resumes the run"
                : "; Egoist "
                        + Version.recorded(version, manifest.path("commit").asString(""))
                        + " can resume the run, whereas this version starts it anew";
    }
}
