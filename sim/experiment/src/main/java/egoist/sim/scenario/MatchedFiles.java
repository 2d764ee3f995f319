package egoist.sim.scenario;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.sim.churn.ChurnModel;
import egoist.sim.data.FileSummary;
import egoist.sim.group.Group;
import egoist.sim.network.NameMatch;
import egoist.sim.network.PeerResolver;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the names in each data file of a scenario to its network. A file that names no node of the user's own network
 * is refused. If a file's names were not simply all found, a run says so in its heading, in its manifest and under its
 * ranking.
 */
final class MatchedFiles {
    /** @param key the scenario key below which the file is named */
    private record Matched(String key, NameMatch names) {}

    private final Scenario scenario;
    private final SeedNetwork network;
    private final List<Matched> files = new ArrayList<>();

    private MatchedFiles(Scenario scenario) {
        this.scenario = scenario;
        this.network = new SeedNetwork(scenario, Collections.max(scenario.peers()), 0);
        add("network", scenario.network().load(), group -> true);
        add("network", scenario.network().bandwidth(), group -> true);
        add("preferences", scenario.preference(), group -> true);
        add("churn", scenario.simulated() ? scenario.churn() : null, group -> group.churn() == null);
        scenario.policies().forEach(policy -> {
            boolean isStart = policy.label().equals(StartKey.KEY);
            add(
                    isStart ? StartKey.KEY : "policies",
                    PolicyDecorator.unwrap(policy.made()),
                    group -> group.policy() == null || isStart);
        });
        for (Group group : scenario.groups().all()) {
            Predicate<Group> own = other -> other.name().equals(group.name());
            Group.Policy policy = group.policy();
            add(GroupFormat.KEY, scenario.simulated() ? group.churn() : null, own);
            add(GroupFormat.KEY, policy == null ? null : PolicyDecorator.unwrap(policy.made()), own);
        }
    }

    private void add(String key, @Nullable Object model, Predicate<Group> follows) {
        if (model instanceof NameMatch.Source source && !scenario.data().isEmpty()) {
            PeerResolver peers = model instanceof ChurnModel ? network.resolverForChurn() : network.resolver();
            source.match(peers, network.peersWith(follows)).ifPresent(match -> files.add(new Matched(key, match)));
        }
    }

    /** Refuses each file that would go to random peers unasked, although the network is the user's own file. */
    static List<Problem> problems(Scenario scenario, Section section) {
        if (scenario.setting("network.latency.file").isEmpty() && scenario.peerTable() == null) {
            return List.of();
        }
        try {
            return new MatchedFiles(StartKey.withBaseline(scenario, section))
                    .files.stream()
                            .flatMap(file -> file
                                    .names
                                    .noneFound()
                                    .map(why -> section.problem(ConfigCodes.NOT_TOGETHER, file.key, why))
                                    .stream())
                            .distinct()
                            .toList();
        } catch (RefusalException e) {
            // The peers do not fit the network or the groups, which later checks report.
            return List.of();
        }
    }

    private Map<Path, String> notes() {
        Map<Path, String> notes = new LinkedHashMap<>();
        files.forEach(file -> file.names.note().ifPresent(note -> notes.put(file.names.file(), note)));
        return notes;
    }

    /** Returns a valid scenario with the notes in the summaries of its files. */
    static Scenario noted(Scenario scenario) {
        List<FileSummary> data = new ArrayList<>(scenario.data());
        // One file may be both the network and the start, which comes later.
        new MatchedFiles(scenario).notes().forEach((file, note) -> {
            int last = data.stream().map(FileSummary::file).toList().lastIndexOf(file);
            if (last >= 0) {
                data.set(
                        last,
                        new FileSummary(
                                file,
                                data.get(last).understood().noted("names: " + note),
                                data.get(last).bytes()));
            }
        });
        return data.equals(scenario.data())
                ? scenario
                : new ScenarioBuilder().from(scenario).data(data).build();
    }

    /** Returns the notes of a valid scenario as caveats of a ranking. */
    static Stream<Note> caveats(Scenario scenario) {
        return new MatchedFiles(scenario)
                .notes().entrySet().stream()
                        .map(note -> NoteKind.MATCHED_NAMES.note(
                                "the names in " + note.getKey().getFileName() + ": " + note.getValue()));
    }
}
