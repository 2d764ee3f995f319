package egoist.sim.report.compare.internal;

import egoist.sim.application.Applications;
import egoist.sim.messages.internal.MessageLoad;
import egoist.sim.report.Numbers;
import egoist.sim.report.compare.Comparison;
import egoist.sim.report.internal.Paragraphs;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.internal.Outcomes;
import egoist.sim.result.internal.Question;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words an answer: which value is best, by how much, and whether that is significant. */
public record AnswerText(Answer answer) {
    /** The most settings that each get a sentence of their own in the summary. */
    private static final int MAX_SENTENCES = 4;

    private static final int MAX_NAMES = 8;

    /** Returns a note that points to the key {@code compare}, if a run has messages or applications but no question. */
    public static Optional<String> hint(ResultFolder folder) {
        if (Answer.storedQuestion(folder).isPresent()) {
            return Optional.empty();
        }
        Set<String> sources = new HashSet<>(Applications.registry().names());
        sources.add(MessageLoad.KEY);
        return folder.measureMeans().stream()
                .map(mean -> mean.measure() + (mean.at().isEmpty() ? "" : ":" + mean.at()))
                .distinct()
                .filter(name -> Outcomes.find(name)
                        .filter(declared -> sources.contains(declared.source().split(" ", 2)[0]))
                        .isPresent())
                .min(Comparator.comparing(name -> !name.endsWith("-p90-ms")))
                .map(name ->
                        "the verdict is on the cost; for another, add 'compare: {by: " + name + "}'. That compares the "
                                + Outcomes.column(name, false).title());
    }

    /** Returns a heading such as {@code Time until 90 % have a message, by policy}. */
    public String heading() {
        String title = title(answer.common().getOrDefault("metric", ""));
        return title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1) + ", by "
                + answer.question().among();
    }

    /** Returns the name of the outcome in words. */
    public String title(String metric) {
        String group = answer.question().group();
        // The time of a group's messages and the time until a group has a message must not have the same title.
        String title = group.isEmpty()
                        && !answer.entries()
                                .allMatch(entry ->
                                        entry.treatment().point().values().containsKey(Question.GROUP))
                ? answer.outcome().title()
                : Outcomes.titleForGroups(answer.outcome());
        boolean penalty = answer.entries().anyMatch(entry -> entry.candidate().mean(Beside.NO_PATH) > 0);
        return (Treatment.widerIsBetter(metric)
                        ? title.replace("cost", "bandwidth")
                        : title + (penalty ? " with penalty" : ""))
                + (group.isEmpty() ? "" : " (group " + group + ")");
    }

    /** Returns what all settings share, and how to read the numbers. */
    public String caption() {
        List<String> parts = new ArrayList<>();
        answer.common()
                .forEach((axis, value) -> parts.add(axis.matches("metric|policy") ? value : axis + " = " + value));
        if (!answer.question().where().isEmpty()) {
            parts.add("only " + answer.question().where());
        }
        List<Integer> seeds = answer.entries()
                .map(entry -> entry.mean().count())
                .filter(count -> count > 0)
                .distinct()
                .sorted()
                .toList();
        if (!seeds.isEmpty()) {
            int most = seeds.get(seeds.size() - 1);
            parts.add((seeds.size() > 1 ? seeds.get(0) + " to " : "") + most + (most == 1 ? " seed" : " seeds"));
        }
        List<Boolean> more = answer.settings().stream()
                .map(setting -> Outcomes.moreIsBetter(answer.outcome(), setting.metric()))
                .distinct()
                .toList();
        parts.add(
                more.size() > 1
                        ? "more is better only for bandwidth"
                        : more.get(0) ? "more is better" : "less is better");
        return String.join(", ", parts);
    }

    /** Returns what distinguishes a setting from the others; empty if it is the only one. */
    public String label(Answer.Setting setting) {
        Map<String, String> own = new LinkedHashMap<>(setting.at());
        own.keySet().removeAll(answer.common().keySet());
        return new Point(own).toString();
    }

    /** Returns the lines with which a run ends: the summary if it fits into the given number, or else the count of winners. */
    String closing(int room) {
        String summary = Paragraphs.wrapped(summary());
        return answer.settings().size() == 1 || summary.lines().count() <= room
                ? summary
                : Paragraphs.wrapped(List.of(winners()));
    }

    /** Returns the sentences of a few settings, or the count of winners if there are many. */
    public List<String> summary() {
        return answer.settings().size() > MAX_SENTENCES
                ? List.of(winners())
                : answer.settings().stream()
                        .map(setting ->
                                (label(setting).isEmpty() ? "" : "With " + label(setting) + ", ") + sentence(setting))
                        .toList();
    }

    /** Returns what limits the answer. Every form of the answer shows these. */
    public List<String> notes() {
        return Stream.concat(answer.limits().stream(), notesOnValues().stream()).toList();
    }

    /** Returns the notes on the compared values, which matter more than those on the run. */
    List<String> notesOnValues() {
        List<String> notes = new ArrayList<>();
        note(notes, entry -> entry.candidate().mean(Beside.NO_PATH) > 0, "some pairs have no path with ");
        note(
                notes,
                entry -> entry.candidate().mean(Beside.NO_PATH) > 0
                        && entry.candidate().mean(Beside.DELIVERED) < 100,
                "the penalty is so small that it rewards missing paths with ");
        note(notes, entry -> entry.verdict() == Verdict.INCOMPLETE, "not ranked, because some seeds have no value: ");
        note(
                notes,
                entry -> entry.verdict() == Verdict.DELIVERS_LESS,
                "not ranked, because another value delivers more: ");
        note(
                notes,
                Answer.Entry::excused,
                "ranked although another value delivers more, because that explains no lead: ");
        note(
                notes,
                entry -> entry.candidate().mean(Beside.SKIPPED) > 0,
                "sources skipped messages that they could not send in time, with ");
        note(
                notes,
                entry -> entry.candidate().cutOff(),
                "'messages.deadline' cut off the time, so it is only a lower bound with ");
        return notes;
    }

    private void note(List<String> notes, Predicate<Answer.Entry> applies, String start) {
        long settings = answer.settings().stream()
                .filter(setting -> setting.entries().stream().anyMatch(applies))
                .count();
        if (settings > 0) {
            notes.add(start
                    + names(answer.entries().filter(applies).sorted(Comparator.comparing(Answer.Entry::name)))
                    + (answer.settings().size() > 1
                            ? " (in " + settings + " of " + answer.settings().size() + " settings)"
                            : ""));
        }
    }

    /** Returns a sentence that counts the settings in which each value leads. */
    public String winners() {
        Map<String, List<Answer.Setting>> leaders = answer.settings().stream()
                .filter(AnswerText::hasOneLeader)
                .collect(Collectors.groupingBy(
                        setting -> name(setting.entries().get(0)), LinkedHashMap::new, Collectors.toList()));
        List<String> parts = leaders.entrySet().stream()
                .sorted(Comparator.comparingInt(led -> -led.getValue().size()))
                .map(led -> led.getKey() + lead(led.getValue()))
                .toList();
        boolean clear = answer.entries().anyMatch(entry -> entry.verdict() == Verdict.BEST);
        return (clear ? "" : "There is no clear winner. ") + "Of "
                + answer.settings().size() + " settings, "
                + (parts.isEmpty() ? "none has a single leader" : String.join("; ", parts)) + "." + smallestLead();
    }

    /** Returns a sentence on the significant lead that is smallest, with its interval. */
    private String smallestLead() {
        return answer.settings().stream()
                .filter(setting -> setting.entries().get(0).verdict() == Verdict.BEST
                        && setting.entries().get(1).competes()
                        && unrankedRunnerUp(setting).isEmpty())
                .min(Comparator.comparingDouble(setting -> Math.abs(
                        new Margin(setting.entries().get(0), setting.entries().get(1)).percent())))
                .map(setting -> " The smallest clear lead is that of "
                        + name(setting.entries().get(0)) + " with " + label(setting) + ": "
                        + margin(setting.entries().get(0), setting.entries().get(1)) + ".")
                .orElse("");
    }

    /** Describes the lead of one value in the settings that it leads. Without a rival that can be ranked, it has none. */
    private String lead(List<Answer.Setting> led) {
        List<Answer.Setting> contested = led.stream()
                .filter(setting -> setting.entries().get(1).competes())
                .toList();
        String alone = " is the only one that can be ranked in " + (led.size() - contested.size());
        return contested.isEmpty()
                ? alone
                : leadOverRivals(contested) + (contested.size() < led.size() ? ", and" + alone : "");
    }

    private String leadOverRivals(List<Answer.Setting> led) {
        long clear = led.stream()
                .filter(setting -> setting.entries().get(0).verdict() == Verdict.BEST)
                .count();
        List<Double> percents = led.stream()
                .filter(setting -> unrankedRunnerUp(setting).isEmpty())
                .map(Answer.Setting::entries)
                .filter(entries -> !entries.get(1).candidate().cutOff())
                .map(entries -> Math.abs(new Margin(entries.get(0), entries.get(1)).percent()))
                .filter(Double::isFinite)
                .sorted()
                .toList();
        List<String> margins =
                percents.stream().map(percent -> rounded(percent, 2)).distinct().toList();
        String by = margins.isEmpty()
                ? ""
                : ", by " + margins.get(0) + (margins.size() > 1 ? " to " + margins.get(margins.size() - 1) : "") + " %"
                        + (percents.size() < led.size() ? " in " + percents.size() + " of them" : "");
        if (clear == led.size()) {
            return " is significantly best in " + clear + by;
        }
        return " leads in " + led.size() + by
                + (clear == 0 ? " (not significantly)" : " (significantly in " + clear + ")");
    }

    private static boolean hasOneLeader(Answer.Setting setting) {
        Verdict first = setting.entries().get(0).verdict();
        return setting.entries().size() > 1
                && tied(setting) == 1
                && first != Verdict.CUT_OFF
                && first != Verdict.CANNOT_DIFFER;
    }

    /** Returns how many competitors have the best mean. */
    private static long tied(Answer.Setting setting) {
        double best = setting.entries().get(0).mean().mean();
        return setting.entries().stream()
                .filter(entry -> entry.competes() && entry.mean().mean() == best)
                .count();
    }

    /** Returns the answer for one setting. */
    public String sentence(Answer.Setting setting) {
        List<Answer.Entry> entries = setting.entries();
        Answer.Entry leader = entries.get(0);
        if (!leader.competes() && (entries.size() > 1 || leader.mean().count() == 0)) {
            return "nothing can be ranked by the " + title(setting.metric()) + "; see the verdicts.";
        }
        String result = "the " + title(setting.metric()) + " is " + amount(leader);
        if (leader.verdict() == Verdict.CUT_OFF && entries.size() > 1) {
            return "there is no winner: even with " + name(leader) + ", " + result + "." + caveats(setting);
        }
        if (entries.size() == 1 || !entries.get(1).competes()) {
            return name(leader) + (entries.size() == 1 ? ": " : " is the only one that can be ranked: ") + result + "."
                    + caveats(setting);
        }

        if (leader.verdict() == Verdict.CANNOT_DIFFER) {
            return names(entries.stream().filter(entry -> entry.verdict() == Verdict.CANNOT_DIFFER))
                    + " cannot differ: " + result + "." + caveats(setting);
        }
        Answer.Entry next = entries.get(1);
        long tied = tied(setting);
        if (tied > 1) {
            return names(entries.stream().limit(tied)) + " are tied: " + result + "." + reference(setting)
                    + caveats(setting);
        }
        String standing = switch (leader.verdict()) {
            case BEST -> " is significantly best: ";
            case UNTESTED -> " leads, but one seed allows no test: ";
            default ->
                answer.tolerance() > 0
                        ? " leads, but either not significantly or within the tolerance: "
                        : " leads, but not significantly: ";
        };
        String open = (label(setting).isEmpty() ? "There" : "there") + " is no clear winner. ";
        String beaten = names(entries.stream().filter(entry -> entry.verdict() == Verdict.WORSE));
        String margin = unrankedRunnerUp(setting).isEmpty() ? ", " + margin(leader, next) : "";
        return (leader.verdict() == Verdict.UNCLEAR ? open : "") + name(leader) + standing
                + result + margin + "." + reference(setting)
                + (leader.verdict() == Verdict.UNCLEAR
                                && answer.tolerance() == 0
                                && !margin.isEmpty()
                                && new Margin(leader, next).excludesZero()
                        ? " Unlike the test, that interval ignores the other comparisons."
                        : "")
                + (leader.verdict() == Verdict.UNCLEAR && !beaten.isEmpty()
                        ? " It is significantly better than " + beaten + "."
                        : "")
                + caveats(setting);
    }

    /** Compares the leader with the question's reference, unless the sentence has done so. */
    private String reference(Answer.Setting setting) {
        Answer.Entry leader = setting.entries().get(0);
        Comparison.Row test = leader.change();
        return test == null || test.difference().mean() == 0
                ? ""
                : setting.entries().stream()
                        .skip(unrankedRunnerUp(setting).isEmpty() ? 2 : 1)
                        .filter(entry -> entry.name().equals(answer.question().against()))
                        .map(entry -> " That is " + margin(leader, entry)
                                + switch (test.verdict()) {
                                    case BETTER, WORSE -> ", which is significant.";
                                    case SAME -> ", which is not significant.";
                                    default -> ".";
                                })
                        .collect(Collectors.joining());
    }

    /** Returns the best value that is not ranked but ahead of the second that is. A lead over that second would then mislead. */
    private Optional<Answer.Entry> unrankedRunnerUp(Answer.Setting setting) {
        double sign = Outcomes.moreIsBetter(answer.outcome(), setting.metric()) ? -1 : 1;
        ToDoubleFunction<Answer.Entry> loss =
                entry -> sign * entry.candidate().values().average();
        double second = setting.entries().stream()
                .filter(Answer.Entry::competes)
                .limit(2)
                .mapToDouble(loss)
                .max()
                .orElse(Double.NaN);
        return setting.entries().stream()
                .filter(entry -> !entry.competes() && !entry.verdict().isOfMesh() && loss.applyAsDouble(entry) < second)
                .min(Comparator.comparingDouble(loss));
    }

    /** States the leader's shortfall, and names a runner-up that is not ranked. */
    private String caveats(Answer.Setting setting) {
        Answer.Entry leader = setting.entries().get(0);

        boolean shortfall = leader.excused() || leader.candidate().mean(Beside.DELIVERED) < 100 - Judge.LARGE_SHORTFALL;
        return (shortfall ? " With " + name(leader) + ", " + delivered(leader) + "." : "")
                + unrankedRunnerUp(setting)
                        .map(entry -> entry.verdict() == Verdict.INCOMPLETE
                                ? " With " + name(entry) + " it may be as good, but some seeds have no value."
                                : " With " + name(entry) + " it is " + amount(entry) + ", but only " + delivered(entry)
                                        + ".")
                        .orElse("");
    }

    private static String delivered(Answer.Entry entry) {
        return Numbers.fixed(entry.candidate().mean(Beside.DELIVERED), 2) + " % is delivered";
    }

    /** Returns the verdict for a chart, with the share delivered unless that is everything. */
    public static String remark(Answer.Entry entry) {
        double delivered = entry.candidate().mean(Beside.DELIVERED);
        return entry.verdict().word()
                + (entry.candidate().cutOff() && entry.verdict() != Verdict.CUT_OFF ? ", cut off" : "")
                + (delivered < 100 ? " (" + Numbers.fixed(delivered, 2) + " % delivered)" : "");
    }

    private String margin(Answer.Entry one, Answer.Entry other) {
        return new Margin(one, other).text(unit(one)) + " than with " + name(other) + " (" + amount(other) + ")";
    }

    /** Lists the distinct names of some entries. A long list ends with the number of the rest. */
    private String names(Stream<Answer.Entry> entries) {
        List<String> names = new ArrayList<>(entries.map(this::name).distinct().toList());
        if (names.size() > MAX_NAMES) {
            int rest = names.size() - (MAX_NAMES - 1);
            names.subList(MAX_NAMES - 1, names.size()).clear();
            names.add(rest + " others");
        }
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.get(names.size() - 1);
    }

    /** Returns the value of an entry, with the axis if the value alone says nothing. */
    private String name(Answer.Entry entry) {
        return entry.name().matches("true|false|none|all|-?[0-9].*")
                ? answer.question().among() + " = " + entry.name()
                : entry.name();
    }

    private String amount(Answer.Entry entry) {
        String unit = unit(entry);
        return ((entry.candidate().cutOff() ? "over " : "")
                        + rounded(entry.mean().mean(), unit.isEmpty() ? 4 : 3) + " " + unit)
                .strip();
    }

    private String unit(Answer.Entry entry) {
        return Outcomes.unit(answer.outcome(), entry.treatment().metric()).replace("1/", "per ");
    }

    /** Rounds to a number of significant digits, but keeps all digits before the point. */
    static String rounded(double value, int digits) {
        return Numbers.fixed(value, value == Math.rint(value) ? 0 : decimals(value, digits));
    }

    static int decimals(double value, int digits) {
        return value == 0 ? 0 : Math.max(0, digits - 1 - (int) Math.floor(Math.log10(Math.abs(value))));
    }
}
