package egoist.sim.run;

import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.sim.data.format.TableSettings;
import egoist.sim.dataset.DataSets;
import egoist.sim.network.model.LatencyModels;
import egoist.sim.network.model.LoadModels;
import egoist.sim.network.model.NodeMatching;
import egoist.sim.report.results.ManifestPaths;
import egoist.sim.scenario.ScenarioRegistries;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Lets {@code egoist sim merge} open the parts of an experiment that Egoist ran up to commit 2b9d957b. To list the
 * parts' simulations and describe their data, {@code merge} must read the scenario and its data files again. Those
 * versions guessed some properties of a data file, such as its unit, which a scenario must now state. A part has
 * recorded the guesses in its {@code manifest.json}, and this class passes them to the code that reads the files.
 * Nothing is simulated with them.
 *
 * <p>This class does not override the scenario's settings with the guesses, because some of those settings belong to
 * neighbour selection policies that read a file. Overriding a policy's setting would change the name under which the
 * policy appears in the results.
 */
public final class EarlierReadings {
    private static final Pattern DELAYS = Pattern.compile("(round trips|one-way delays) in (\\w++)");
    private static final List<String> UNSTATED = List.of("", "the default", "the size of the numbers");

    private final List<JsonNode> files;

    private EarlierReadings(JsonNode manifest) {
        this.files = manifest.path("data").valueStream().toList();
    }

    /** Returns the registries with which the scenario of a manifest is read again. */
    public static ScenarioRegistries registries(JsonNode manifest, DataSets sets) {
        if (!manifest.path("egoist").asString("").matches("0\\.(\\d|1[0-6])\\..*")) {
            return ScenarioRegistries.standard(sets);
        }
        EarlierReadings recorded = new EarlierReadings(manifest);
        ScenarioRegistries all = ScenarioRegistries.standard(sets.asPublished());
        return new ScenarioRegistries(
                recorded.in(all.policies(), has("form", "links")),
                all.metrics(),
                recorded.in(all.preferences(), has("form", "stakes")),
                recorded.in(
                        LatencyModels.registry(sets.asPublished(), NodeMatching.BY_POSITION), has("spread_unit", "ms")),
                all.jitters(),
                LoadModels.registry(NodeMatching.BY_POSITION),
                recorded.in(all.bandwidths(), has("spread_unit", "Mbit/s")),
                recorded.in(all.churns(), has("unit", "sessions")),
                all.faults(),
                all.applications());
    }

    private static Predicate<JsonNode> has(String field, String value) {
        return file -> file.path(field).asString("").contains(value);
    }

    /** @param kind selects the records of the files that the models of this registry read */
    private <T> Registry<T> in(Registry<T> models, Predicate<JsonNode> kind) {
        Registry<T> repeating = new Registry<>(models.kind());
        for (Registry.Entry<T> model : models.entries()) {
            repeating.add(model.name(), model.description(), model.parameters(), given -> {
                Map<String, String> settings = new HashMap<>();
                find(model, given, "file", kind).ifPresent(file -> settings.putAll(settings(file)));
                find(model, given, "counts", has("form", "counts"))
                        .ifPresent(file -> settings.put("counts-where", allKinds(file)));
                Parameters all = given.withDefaults(settings);
                for (String key : List.of("where", "counts-where")) {
                    String recorded = settings.getOrDefault(key, "auto");
                    if (!recorded.equals("auto") && declares(model, key)) {
                        all = all.with(key, joined(recorded, TableSettings.given(all, key)));
                    }
                }
                return model.factory().apply(all);
            });
        }
        return repeating;
    }

    /** Returns a scenario's own value of {@code where}, with the recorded conditions for the other columns. */
    private static String joined(String recorded, @Nullable String own) {
        Map<String, String> conditions = TableSettings.conditions(recorded);
        conditions.putAll(TableSettings.conditions(own));
        return conditions.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
    }

    static boolean declares(Registry.Entry<?> model, String key) {
        return model.parameters().stream()
                .anyMatch(parameter -> parameter.name().equals(key));
    }

    /** Returns the record of a model's file: that with its name, or else the first, as for a series or a renamed file. */
    private Optional<JsonNode> find(Registry.Entry<?> model, Parameters given, String key, Predicate<JsonNode> kind) {
        String path = declares(model, key) ? given.file(key) : null;
        if (path == null) {
            return Optional.empty();
        }
        List<JsonNode> alike = files.stream().filter(kind).toList();
        return alike.stream()
                .filter(file -> Path.of(path)
                        .endsWith(ManifestPaths.tail(file.path("file").asString(""))))
                .findFirst()
                .or(() -> alike.stream().findFirst());
    }

    private static Map<String, String> settings(JsonNode file) {
        Map<String, String> settings = new HashMap<>();
        String unit = file.path("unit").asString("");
        boolean unstated = UNSTATED.contains(file.path("unit_origin").asString(""));
        Matcher delays = DELAYS.matcher(unit);
        if (delays.matches()) {
            settings.put("kind", delays.group(1).equals("round trips") ? "rtt" : "one-way");
            settings.put("unit", unstated ? delays.group(2) : "auto");
        } else if (unstated && unit.equals("bit/s")) {
            settings.put("unit", "bps");
        } else if (has("form", "links").test(file)) {
            addLinks(file, settings);
        } else if (unit.matches("weights|sessions")) {
            settings.put("where", allKinds(file));
            if (has("form", "trace of sessions").test(file)) {
                settings.put("periods", "sessions");
            }
        }
        return settings;
    }

    private static void addLinks(JsonNode file, Map<String, String> settings) {
        String from = file.path("from").asString("");
        boolean skipped = file.path("rows_left_out").toString().matches(".*(title or header|numbers of nodes).*")
                || file.path("warnings").toString().contains("is read as the numbers of nodes");
        if (file.path("format").asString("").equals("adjacency")) {
            settings.putAll(Map.of("format", "adjacency", "header", String.valueOf(skipped)));
        } else if (!from.isEmpty()) {
            settings.putAll(
                    Map.of("from", column(from), "to", column(file.path("to").asString("")), "where", allKinds(file)));
            if (!column(from).equals(from)) {
                settings.put("header", String.valueOf(skipped));
            }
        }
    }

    /** Returns the value of {@code where} that keeps the rows of all kinds in the columns that were left out. */
    private static String allKinds(JsonNode file) {
        String all = file.path("columns_left_out")
                .valueStream()
                .map(name -> column(name.asString("")))
                .filter(name -> !name.endsWith("...") && !name.matches(".*[,=].*"))
                .map(name -> name + "=*")
                .collect(Collectors.joining(","));
        return all.isEmpty() ? "auto" : all;
    }

    private static String column(String shown) {
        return shown.replaceFirst("^column (\\d++)$", "$1");
    }
}
