package egoist.sim.scenario.network;

import egoist.config.ConfigCodes;
import egoist.config.GivenSetting;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Shape;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.data.format.PeerFile;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.model.DistanceLatency;
import egoist.sim.network.model.Stakes;
import egoist.sim.network.model.TableLatency;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Declares, reads and checks the table that the scenario key {@code peers} may name instead of a number. The table has a
 * row for each peer. This class connects it to the settings that read its columns: the delays, the stakes and the groups.
 */
public final class PeerTableKey {

    /** The key of a group that selects rows of the table. */
    public static final String WHERE = "where";

    private static final String KEY = "peers";

    private PeerTableKey() {}

    public static Shape.Selected shape() {
        return new Shape.Selected(registry(), "model", List.of());
    }

    private static Registry<PeerFile> registry() {
        return new Registry<PeerFile>("peer table")
                .add("table", "each row is one peer, which keeps its name", PeerFile.PARAMETERS, PeerFile::read);
    }

    /** Returns the table, or null if the scenario names none. The key must be valid. */
    public static @Nullable PeerFile read(Section scenario) {
        return scenario.namesTable(KEY) ? scenario.made(KEY, registry(), PeerFile.class) : null;
    }

    /** Returns the override that replaces the default latency model, which would place a table's peers at random. */
    public static List<GivenSetting> settings(Section scenario) {
        return scenario.namesTable(KEY)
                        && scenario.section("network").origin("latency").isDefault()
                ? List.of(GivenSetting.fitted("network.latency", DistanceLatency.NAME))
                : List.of();
    }

    /** Returns the latency model, with the peers of the table if there is one. */
    public static LatencyModel latency(Section scenario, LatencyModel delays) {
        PeerFile table = read(scenario);
        return table == null ? delays : TableLatency.of(table, delays);
    }

    /** Returns the preferences, with the stakes of the table if they name no file. */
    public static Preference preference(Section scenario, Registry<Preference> preferences) {
        Preference preference = scenario.made("preferences", preferences, Preference.class);
        return preference instanceof Stakes stakes ? stakes.from(read(scenario)) : preference;
    }

    /** Returns the ids of the peers that a group's {@code where} selects; empty if it has no such key. */
    public static List<Integer> selected(Section scenario, Section group) {
        if (!group.has(WHERE)) {
            return List.of();
        }
        PeerFile table = read(scenario);
        if (table == null) {
            throw new RefusalException("it selects peers by their columns, so 'peers' must name a table");
        }
        return table.select(group.parameters().text(WHERE));
    }

    /** Returns an error for each setting that needs a table, or a column of it, that the scenario lacks. */
    public static List<Problem> problems(
            Section scenario,
            Supplier<LatencyModel> delays,
            Registry<Preference> preferences,
            Collection<Section> groups) {
        List<Problem> problems = new ArrayList<>();
        attempt(scenario, KEY, () -> latency(scenario, delays.get()), problems);
        attempt(scenario, "preferences", () -> preference(scenario, preferences), problems);
        for (Section group : groups) {
            attempt(group, WHERE, () -> selected(scenario, group), problems);
        }
        Section game = scenario.section("game");
        if (scenario.namesTable(KEY) && game.parameters().integer("newcomers") > 0) {
            problems.add(game.problem(
                    ConfigCodes.NOT_TOGETHER,
                    "newcomers",
                    "the table of 'peers' has no places for newcomers",
                    "to study a few peers with another policy, make them a group"));
        }
        return problems;
    }

    private static void attempt(Section block, String key, Runnable reading, List<Problem> problems) {
        try {
            reading.run();
        } catch (RefusalException e) {
            problems.add(block.problem(ConfigCodes.NOT_TOGETHER, key, String.valueOf(e.getMessage())));
        }
    }
}
