package egoist.sim.report.plot;

import egoist.sim.report.Treatment;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lists the parameters that have one fixed value throughout a chart, such as the number of peers, or whether links are
 * rated by delay or by bandwidth. It formats those values for the chart's title and file name. The values also decide
 * which charts are shown side by side as panels of one image.
 */
final class PlotSettings {
    private PlotSettings() {}

    /**
     * Returns the metric, n and k (unless they are on an axis), the swept settings, and the policy unless it is empty.
     */
    static Map<String, String> of(Treatment.Setting setting, String policy) {
        Map<String, String> at = new LinkedHashMap<>();
        at.put("metric", setting.metric());
        if (setting.peers() > 0) {
            at.put("n", Integer.toString(setting.peers()));
        }
        if (setting.degree() > 0) {
            at.put("k", Integer.toString(setting.degree()));
        }
        at.putAll(setting.point().values());
        if (!policy.isEmpty()) {
            at.put("policy", policy);
        }
        return at;
    }

    /** Formats a setting for a title, such as {@code delay, n = 50, loss = 0.1, best-response}. */
    static String describe(Map<String, String> at) {
        return at.entrySet().stream()
                .map(entry -> describe(entry.getKey(), entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** Formats one value, such as {@code loss = 0.1}. A metric or policy is given without a name. */
    static String describe(String name, String value) {
        return needsNoName(name) ? value : name + " = " + value;
    }

    /** Returns a file name without extension, such as {@code cost-k.delay.n50.loss-0.1}. */
    static String fileName(String id, Map<String, String> at) {
        return at.entrySet().stream()
                .map(entry -> switch (entry.getKey()) {
                    case "n", "k" -> entry.getKey() + entry.getValue();
                    default -> needsNoName(entry.getKey()) ? entry.getValue() : entry.getKey() + "-" + entry.getValue();
                })
                .map(part -> "." + FileNames.ascii(part))
                .collect(Collectors.joining("", FileNames.ascii(id), ""));
    }

    private static boolean needsNoName(String name) {
        return name.equals("metric") || name.equals("policy");
    }
}
