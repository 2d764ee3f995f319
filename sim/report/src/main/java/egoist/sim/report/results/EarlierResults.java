package egoist.sim.report.results;

import tools.jackson.databind.JsonNode;

/**
 * Recognizes result folders written by Egoist 0.17 (commit 13672442) or earlier, whose files define three results
 * differently. The cost has a penalty by default even with churn or faults. A mean time of messages counts all lost
 * ones with their deadline. A share of delivered messages leaves out those that were never published.
 */
public final class EarlierResults {
    private EarlierResults() {}

    public static boolean areDescribedBy(JsonNode manifest) {
        return manifest.path("egoist").asString("").matches("0\\.(\\d|1[0-7])\\..*");
    }
}
