package egoist.sim.run;

import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.sim.data.NeededSettings;
import egoist.sim.input.DataException;
import egoist.sim.input.DataException.Proposal;
import egoist.sim.network.NameMatch;
import egoist.sim.scenario.ScenarioRegistries;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets {@code egoist sim merge} open parts whose data files this version refuses as ambiguous, although the version
 * that ran them did not. Each model takes the setting that its refusal proposes. That cannot change a result, because
 * {@code merge} simulates nothing, and takes the description of the data from the parts.
 */
public final class LenientReadings {
    private static final int MAX_PROPOSALS = 8;
    private static final String WHERE = "where";

    private LenientReadings() {}

    /** @param assign the value of {@code assign} for the files whose scenario gives none */
    public static ScenarioRegistries of(ScenarioRegistries all, String assign) {
        return new ScenarioRegistries(
                lenient(all.policies(), assign),
                all.metrics(),
                lenient(all.preferences(), assign),
                lenient(all.latencies(), assign),
                all.jitters(),
                lenient(all.loads(), assign),
                lenient(all.bandwidths(), assign),
                lenient(all.churns(), assign),
                all.faults(),
                all.applications());
    }

    private static <T> Registry<T> lenient(Registry<T> models, String assign) {
        Registry<T> lenient = new Registry<>(models.kind());
        for (Registry.Entry<T> model : models.entries()) {
            lenient.add(model.name(), model.description(), model.parameters(), given -> create(model, given, assign));
        }
        return lenient;
    }

    private static <T> T create(Registry.Entry<T> model, Parameters given, String assign) {
        Map<String, String> more = new HashMap<>(Map.of("assign", assign, "counts-assign", NameMatch.BY_NAME));
        for (int proposals = 0; ; proposals++) {
            Parameters all = given.withDefaults(more);
            try {
                // A proposal for 'where' includes the scenario's own conditions, and so replaces them.
                return model.factory()
                        .apply(
                                more.containsKey(WHERE) && EarlierReadings.declares(model, WHERE)
                                        ? all.with(WHERE, more.get(WHERE))
                                        : all);
            } catch (RefusalException e) {
                Proposal proposal = DataException.proposal(e);
                if (proposals == MAX_PROPOSALS || proposal.lastResort() || !NeededSettings.isNew(proposal, more)) {
                    throw e;
                }
                more.putAll(proposal.settings());
            }
        }
    }
}
