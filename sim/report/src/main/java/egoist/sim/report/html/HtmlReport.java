package egoist.sim.report.html;

import egoist.io.Sha256;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ChangeLists;
import egoist.sim.report.whatif.AdviceText;
import egoist.sim.report.whatif.NoVerdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes {@code report.html}, an interactive page with the results of an experiment. The one file contains the data,
 * the chart library, the styles and the scripts. Its content security policy lists the scripts by hash and forbids all
 * network requests, so the page works offline and cannot reveal that it was opened. Equal results give a byte-identical
 * file.
 */
public final class HtmlReport {
    /** Name of the report in a results folder. */
    public static final String FILE = "report.html";

    private static final String LIBRARY = "/META-INF/resources/webjars/echarts/5.5.0/echarts.min.js";

    /** The library's hash, which {@code HtmlReportTest} checks. Computing it would delay every short run. */
    private static final String LIBRARY_HASH = "'sha256-QNQApljaChvHoJ/41ELa7ySXYtNCeo9DFRUvt0Ym9RE='";

    private static final String[] SCRIPTS = {
        "paper.js",
        "address.js",
        "downloads.js",
        "images.js",
        "tables.js",
        "figures.js",
        "heat.js",
        "slot.js",
        "links.js",
        "topology-map.js",
        "topology-text.js",
        "topology.js",
        "degrees.js",
        "sweep.js",
        "description.js",
        "side-by-side.js",
        "summary.js",
        "modes.js",
        "trade-off.js",
        "ranking-table.js",
        "answer.js",
        "page.js"
    };
    private static final Pattern PLACEHOLDER = Pattern.compile("@([a-z]+)@");

    /** The scripts, which are the same in every report. They are read and hashed on first use. */
    private static final class Scripts {
        static final String CHARTS = insideScript(resource(LIBRARY));
        static final String PAGE =
                insideScript(Stream.of(SCRIPTS).map(HtmlReport::resource).collect(Collectors.joining()));
        static final String HASHES = LIBRARY_HASH + " " + hash(PAGE);
    }

    private HtmlReport() {}

    /**
     * Writes the report into a results folder.
     *
     * @return the file written
     * @throws egoist.sim.report.results.InvalidResultsException if the folder has no results or invalid ones
     * @throws IOException if the report cannot be written
     */
    public static Path write(Path directory) throws IOException {
        return write(directory, FolderComparisons.stored(ResultFolder.open(directory), note -> {}));
    }

    /** Writes a report that begins with the given ranking, or else with the default ranking. */
    public static Path write(Path directory, Optional<ComparisonResult> result) throws IOException {
        Path file = directory.resolve(FILE);
        Files.writeString(file, of(ResultFolder.open(directory), result), StandardCharsets.UTF_8);
        return file;
    }

    /** Returns the HTML of the report. */
    public static String of(ResultFolder folder) {
        return of(folder, FolderComparisons.stored(folder, note -> {}));
    }

    private static String of(ResultFolder folder, Optional<ComparisonResult> asked) {
        Optional<ComparisonResult> result = asked.or(() -> FolderComparisons.byDefault(folder, Ranking.LEVEL, 0));
        Map<String, Object> data = ReportData.of(folder, result);
        SideBySide sideBySide = new SideBySide(folder);
        data.put("sideBySide", sideBySide.data(result));
        data.put("groupNotes", sideBySide.groupNotes());
        result.ifPresent(given -> data.put("answer", RankingData.of(given, folder, sideBySide::isIdle)));
        AdviceText.of(folder).ifPresent(advice -> data.put(AdviceText.FIELD, advice.json()));
        NoVerdict.of(folder)
                .ifPresent(why -> data.put(AdviceText.FIELD, Map.of("summary", List.of(why), "notes", List.of())));
        data.put(ChangeLists.FIELD, new ChangeLists(folder).tables());
        data.put("notes", NoteData.of(folder, result));
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("title", escapeHtml(folder.name()) + " – Egoist");
        parts.put("style", resource("report.css"));
        parts.put("data", JsonMapper.shared().writeValueAsString(data).replace("<", "\\u003c"));
        parts.put("library", Scripts.CHARTS);
        parts.put("script", Scripts.PAGE);
        parts.put(
                "policy",
                "default-src 'none'; script-src " + Scripts.HASHES
                        + "; style-src 'unsafe-inline'; img-src data: blob:");
        String template = resource("report.html");
        Matcher matcher = PLACEHOLDER.matcher(template);
        // Matcher.appendReplacement would quote and unquote a megabyte of script character by character.
        List<String> pieces = new ArrayList<>();
        int end = 0;
        for (; matcher.find(); end = matcher.end()) {
            pieces.add(template.substring(end, matcher.start()));
            pieces.add(parts.getOrDefault(matcher.group(1), matcher.group()));
        }
        pieces.add(template.substring(end));
        return String.join("", pieces);
    }

    /**
     * Escapes text so that it cannot end its script element. The escapes do not change the meaning of JSON or
     * JavaScript strings.
     */
    private static String insideScript(String text) {
        return text.replace("</", "<\\/").replace("<!--", "<\\u0021--");
    }

    private static String escapeHtml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String hash(String script) {
        byte[] digest = Sha256.digest().digest(script.getBytes(StandardCharsets.UTF_8));
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }

    /** Reads a bundled text resource, by absolute path or by its name in this package, with LF line endings. */
    private static String resource(String name) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("missing resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the resource " + name, e);
        }
    }
}
