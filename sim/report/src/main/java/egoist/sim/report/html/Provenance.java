package egoist.sim.report.html;

import static egoist.io.Shell.POSIX;

import egoist.sim.report.results.FolderNames;
import egoist.sim.report.results.ManifestPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Builds the part of the HTML report that says where the results come from. From {@code manifest.json}, it extracts a
 * table of the input data, and a shell command that repeats the experiment.
 */
final class Provenance {
    /** Shell expression for the launcher: {@code ./egoist} in a checkout, otherwise the installed command. */
    private static final String EGOIST = "$(command -v ./egoist || echo egoist)";

    private Provenance() {}

    /** Returns one table row for each data file, or a single row that describes a generated network. */
    static List<Map<String, Object>> data(JsonNode manifest, int peers) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (JsonNode file : manifest.path("data")) {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("name", name(file.path("file").asString("")));
            row.put("nodes", file.path("nodes").asInt());
            row.put(
                    "form",
                    file.path("form").asString("") + ", " + file.path("unit").asString(""));
            row.put("unit", file.path("spread_unit").asString(""));
            for (String part : List.of("minimum", "median", "maximum", "not_measured")) {
                row.put(part, ReportData.number(file.path(part).asDouble(Double.NaN)));
            }
            List<String> notes = new ArrayList<>();
            file.path("notes").forEach(note -> notes.add(note.asString("")));
            file.path("warnings").forEach(warning -> notes.add("warning: " + warning.asString("")));
            row.put("notes", notes);
            rows.add(row);
        }
        if (rows.isEmpty()) {
            manifest.path("data_sha256")
                    .propertyNames()
                    .forEach(file -> rows.add(
                            new TreeMap<>(Map.of("name", name(file), "form", "measured", "notes", List.of()))));
        }
        if (rows.isEmpty()) {
            String latency =
                    manifest.path("network").path("network.latency.model").asString("");
            rows.add(new TreeMap<>(Map.of(
                    "name",
                    "generated",
                    "nodes",
                    peers,
                    "form",
                    latency.isEmpty() ? "by the models of the scenario" : "latency model " + latency,
                    "notes",
                    List.of())));
        }
        return rows;
    }

    private static String name(String file) {
        return file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
    }

    /**
     * Returns commands for a POSIX shell that repeat the run from the folder where it was started. They contain the scenario's
     * text. If the scenario refers to files, they write the text next to the original scenario, so that relative paths
     * still resolve.
     */
    static String command(JsonNode manifest, Path results) {
        String scenario = manifest.path("scenario").asString("");
        if (scenario.isEmpty()) {
            return "";
        }
        String end = "END";
        while (scenario.lines().toList().contains(end)) {
            end += "_";
        }
        String name = FolderNames.fileName(manifest.path("name").asString("run"));
        boolean beside = namesFiles(manifest);
        StringBuilder run = new StringBuilder(EGOIST + " sim run ");
        String file = beside ? besideScenario(manifest, results, name + "-again.yaml") : "/dev/stdin";
        run.append(file);
        manifest.path("set").forEach(override -> run.append(" --set ").append(POSIX.quote(override.asString(""))));
        if (!beside && scenario.lines().noneMatch(line -> line.startsWith("name:"))) {
            run.append(" --set ")
                    .append(POSIX.quote("name=" + manifest.path("name").asString("")));
        }
        option(run, "--only", manifest.path("only").asString(""));
        option(run, "--shard", manifest.path("shard").asString(""));
        if (manifest.path("until_ci").asDouble(0) > 0) {
            option(run, "--until-ci", manifest.path("until_ci").asString(""));
            option(run, "--max-seeds", manifest.path("max_seeds").asString(""));
        }
        run.append(" --out ").append("results/" + name + "-again");
        String text = " <<'" + end + "'\n" + scenario + (scenario.endsWith("\n") ? "" : "\n") + end + "\n";
        return beside ? "cat > " + file + text + run + "\n" : run + text;
    }

    /** Returns the path of a file beside the scenario, from the folder where the run was started, quoted for a shell. */
    private static String besideScenario(JsonNode manifest, Path results, String name) {
        ManifestPaths paths = new ManifestPaths(results);
        Path file = paths.resolve(manifest.path("scenario_file").asString("scenario.yaml"))
                .resolveSibling(name);
        String path = new ManifestPaths(paths.resolve(manifest.path("directory").asString("."))).record(file);
        return path.startsWith("~/") ? "~/" + POSIX.quote(path.substring(2)) : POSIX.quote(path);
    }

    /**
     * Returns whether the scenario itself, and not only {@code --set}, refers to data files or programs. Otherwise no
     * copy is written, because bundled scenarios may be in a read-only folder.
     */
    private static boolean namesFiles(JsonNode manifest) {
        List<String> names = new ArrayList<>();
        manifest.path("data_sha256").propertyNames().forEach(file -> names.add(name(file)));
        manifest.path("programs")
                .forEach(program -> names.add(name(program.path("file").asString(""))));
        String scenario = manifest.path("scenario").asString("");
        String set = manifest.path("set").toString();
        return !names.isEmpty()
                && (names.stream().anyMatch(scenario::contains)
                        || names.stream().noneMatch(set::contains));
    }

    private static void option(StringBuilder command, String name, String value) {
        if (!value.isEmpty()) {
            command.append(' ').append(name).append(' ').append(POSIX.quote(value));
        }
    }
}
