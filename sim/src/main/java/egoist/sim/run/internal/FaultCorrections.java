package egoist.sim.run.internal;

import egoist.sim.report.results.ResultFolder;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the reasons why a study with faults had other results in versions up to 0.12. */
public final class FaultCorrections {
    private static final Pattern VERSIONS = Pattern.compile("0\\.(\\d|1[012])\\..*");

    private FaultCorrections() {}

    /** Returns a line for each reason that applies to a stored run of a sweep. */
    public static List<String> of(ResultFolder stored, Sweep sweep) {
        if (!VERSIONS.matcher(stored.manifest().path("egoist").asString("")).matches()) {
            return List.of();
        }
        Set<String> reasons = new LinkedHashSet<>();
        for (Scenario scenario : sweep.scenarios().values()) {
            for (int i = 0; i < scenario.faults().size(); i++) {
                String key = "faults[" + i + "].";
                String name = scenario.setting(key + "fault");
                if (Stream.of("peers", "to")
                        .anyMatch(end -> scenario.setting(key + end).contains("%"))) {
                    reasons.add(
                            "a fault on a share of the peers hits others now; versions up to 0.12 took the same peers in every seed, and often not that share");
                }
                if (name.equals("pause")
                        || (name.equals("loss") && Double.parseDouble(scenario.setting(key + "probability")) == 1)) {
                    reasons.add(
                            "a pause or a total loss cuts paths from its start now; versions up to 0.12 counted them only once peers had noticed");
                }
            }
        }
        return List.copyOf(reasons);
    }
}
