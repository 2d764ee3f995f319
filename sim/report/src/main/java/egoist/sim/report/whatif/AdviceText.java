package egoist.sim.report.whatif;

import static egoist.sim.report.whatif.AdviceRow.percent;

import egoist.cli.Terminal;
import egoist.io.Shell;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Paragraphs;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.results.ResultFolder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Presents the recommendation of {@code egoist sim what-if}: whether a real overlay should keep its neighbour selection
 * policy, or deploy another one. It formats the reasons, and the command that
 * deploys the recommended policy. The terminal, the JSON output and the HTML report all get the same recommendation
 * from this class.
 */
public final class AdviceText {
    /** The field of JSON output with the verdict. */
    public static final String FIELD = "verdict";

    private static final int WIDTH = 80;

    /** Policies cannot link pairs without a measured delay. Up to this share of such pairs, that hardly harms them. */
    private static final double MAX_UNMEASURED = 0.05;

    private final Advice advice;
    private final List<AdviceRow> meshes;
    private final JsonNode facts;
    private final Optional<AdviceRow> change;
    private final AdviceReasons reasons;

    /** The list of single changes, if it gains enough to be worth making. */
    private final Optional<AdviceRows.Planned> planned;

    AdviceText(AdviceRows rows) {
        this.advice = rows.advice();
        this.meshes = rows.meshes();
        this.facts = rows.facts();
        this.planned = rows.planned().filter(list -> Advice.isWorthwhile(list.row(), advice.today()));
        this.change = advice.change();
        this.reasons = new AdviceReasons(advice, meshes);
    }

    /** Returns nothing unless the folder has the finished study of a real overlay. */
    public static Optional<AdviceText> of(ResultFolder folder) {
        return AdviceRows.of(folder).map(AdviceText::new);
    }

    /** Returns what limits the verdict. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        JsonNode running = facts.path("running");
        if (facts.path("lacks_reverses").asBoolean(false)) {
            notes.add((advice.today().missing() > 0
                            ? "the current overlay lacks paths"
                            : "the current overlay has one-way links")
                    + ", because its links have no reverse; '--set today-links=both-ways' uses them both ways");
        }
        if (facts.path("unmeasured").asDouble(0) > MAX_UNMEASURED) {
            notes.add(percent(facts.path("unmeasured").asDouble(0))
                    + " of the pairs have no measured delay, so no policy could link them");
        }
        if (running.isObject() && !running.has("row_policy")) {
            notes.add("the running policy " + running.path("policy").asString("")
                    + " has no row; if it is a program, add its file to 'policies'");
        }
        if (running.path("members").asInt(0) < running.path("of").asInt(0)) {
            notes.add("only " + running.path("members").asInt(0) + " of "
                    + running.path("of").asInt(0)
                    + " members run the same policy and k; 'egoist node members' lists them");
        }
        return notes;
    }

    /** Returns the verdict, after the reasons against rows that look better. */
    List<String> sentences() {
        List<String> sentences = new ArrayList<>(reasons.sentences());
        if (advice.isNew()) {
            sentences.add(create());
        } else if (change.isPresent()) {
            planned.ifPresent(list -> sentences.add("Without a new policy, " + changes(list) + " would give "
                    + gain(list.row()) + missing(list.row()) + "."));
            sentences.add(deploy(change.get()));
        } else {
            sentences.add(planned.map(list -> (isOfMoves(list) ? "Make " : "Add ") + changes(list) + ", to get "
                            + gain(list.row()) + missing(list.row()) + ".")
                    .orElseGet(this::keep));
        }
        return sentences;
    }

    private static boolean isOfMoves(AdviceRows.Planned list) {
        return list.steps().stream().anyMatch(step -> !step.removed().isEmpty());
    }

    private static String changes(AdviceRows.Planned list) {
        String first = list.steps().get(0).added().replaceAll("\\p{Cc}", " ");
        String noun = isOfMoves(list) ? "change" : "link";
        return list.steps().size() == 1
                ? "the " + noun + " " + first
                : "the " + list.steps().size() + " listed " + noun + "s (" + first + " first)";
    }

    private String create() {
        AdviceRow row = change.orElse(advice.today());
        return "For a new overlay, use " + row.name()
                + meshes.stream()
                        .findFirst()
                        .map(mesh -> ": its paths are "
                                + (row.gainOver(mesh) == 0 ? "as short as" : row.lengthAgainst(mesh) + " than")
                                + " those of a full mesh")
                        .orElse("")
                + (row.missing() > 0 ? ", but " + percent(row.missing()) + " of the pairs have no path" : "")
                + ". Run this on its first machine:";
    }

    private String deploy(AdviceRow row) {
        AdviceRow baseline = advice.baseline();
        String beyond = baseline.equals(advice.today())
                ? ""
                : " (" + row.lengthAgainst(baseline) + " than the running policy's row)";
        return "Deploy " + row.name() + ": it has " + gain(row) + beyond + missing(row)
                + (facts.has("running")
                        ? ". Run this where the overlay was created or 'dev' was started:"
                        : ". If Egoist's nodes form the overlay, run this in the founder's folder:");
    }

    private String keep() {
        JsonNode running = facts.path("running");
        String keep = "Keep what runs"
                + (running.isObject()
                        ? ", " + running.path("policy").asString("") + " with k = "
                                + running.path("k").asInt(0)
                        : "");
        if (advice.isUnsettled()) {
            return keep + ", and wait. Once it has settled, it should "
                    + (advice.adapts() ? "have " + gain(advice.baseline()) : "connect more pairs")
                    + missing(advice.baseline()) + ".";
        }
        return keep + "."
                + (advice.today().missing() > 0
                        ? " In the current overlay, " + percent(advice.today().missing())
                                + " of the pairs have no path, but no policy that can be deployed connects more."
                        : "");
    }

    private String gain(AdviceRow row) {
        return row.lengthAgainst(advice.today()) + " paths than the current overlay";
    }

    private String missing(AdviceRow row) {
        return advice.today().missing() == 0 && row.missing() == 0
                ? ""
                : ", and " + percent(row.missing()) + " of the pairs have no path, against "
                        + percent(advice.today().missing()) + " in the current overlay";
    }

    /** Returns the command that puts the advised policy to use; empty if the overlay should keep what it runs. */
    String command() {
        return change.or(() -> Optional.of(advice.today()).filter(row -> advice.isNew()))
                .map(row -> "egoist node " + (advice.isNew() ? "invite" : "deploy") + " --policy "
                        + Shell.word(row.entry()) + " --k " + row.treatment().degree())
                .orElse("");
    }

    /** Returns the notes and the verdict. The command stays on one line, so that it can be pasted. */
    public String closing(int columns) {
        List<String> lines =
                new ArrayList<>(notes().stream().map(note -> "note: " + note).toList());
        lines.addAll(sentences());
        return wrapped(lines, columns) + (command().isEmpty() ? "" : "  " + command() + "\n");
    }

    /** Wraps the lines of a verdict, also for a pipe. */
    public static String wrapped(List<String> lines, int columns) {
        return Paragraphs.wrapped(lines, columns == Terminal.NONE ? WIDTH : Math.min(columns, Paragraphs.WIDTH));
    }

    public String markdown() {
        return "\n" + RankingTable.belowMarkdown(notes()) + String.join(" ", sentences())
                + (command().isEmpty() ? "\n" : "\n\n    " + command() + "\n");
    }

    /** Formats a share for a column whose heading has the sign for per cent. */
    public static String inPercent(double share) {
        return percent(share).replace(" %", "");
    }

    /** Formats a change in per cent, with its sign. */
    public static String signed(double percent) {
        return (percent >= 0.05 ? "+" : "") + NumberText.fixed(percent, 1);
    }

    /** Returns the verdict for programs. The results are those of the advised policy or links, or else of the baseline. */
    public Map<String, Object> json() {
        AdviceRow row = change.or(() -> planned.map(AdviceRows.Planned::row)).orElse(advice.baseline());
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "action",
                advice.isNew()
                        ? "create"
                        : change.isPresent() ? "deploy" : planned.isPresent() ? "change-links" : "keep");
        json.put("wait", change.isEmpty() && planned.isEmpty() && advice.isUnsettled());
        json.put("command", command());
        json.put("policy", row.treatment().policy());
        json.put("k", row.treatment().degree());
        json.put("gain_over_today", OutputTable.decimal(row.gainOver(advice.today())));
        json.put("gain_over_baseline", OutputTable.decimal(row.gainOver(advice.baseline())));
        json.put("unreachable_share", OutputTable.decimal(row.missing()));
        json.put("unreachable_share_today", OutputTable.decimal(advice.today().missing()));
        json.put("summary", sentences());
        json.put("notes", notes());
        return json;
    }
}
