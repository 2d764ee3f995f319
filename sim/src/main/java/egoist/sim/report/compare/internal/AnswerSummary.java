package egoist.sim.report.compare.internal;

import egoist.cli.internal.Terminal;
import egoist.sim.report.internal.Paragraphs;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Words an answer over all its settings: with a sentence for each, or by counting the winners of a larger sweep. */
public final class AnswerSummary {
    /** The most settings that each get a sentence of their own. */
    private static final int MAX_SENTENCES = 4;

    private final Answer answer;
    private final AnswerText single;

    public AnswerSummary(Answer answer) {
        this.answer = answer;
        this.single = new AnswerText(answer);
    }

    /**
     * Returns the lines with which a run ends: the summary if it fits into the given number, or else the count of winners. A terminal
     * gets that count for every sweep with rivals, and not the smallest lead.
     */
    String closing(int room, int columns) {
        String summary = Paragraphs.fitted(sentences(), columns);
        boolean piped = columns == Terminal.NONE;
        boolean unrivalled =
                answer.settings().stream().allMatch(setting -> setting.entries().size() == 1);
        return answer.settings().size() == 1
                        || ((piped || unrivalled) && summary.lines().count() <= room)
                ? summary
                : Paragraphs.fitted(List.of(piped ? winners() : leaders() + firstDoubts()), columns);
    }

    /** Returns the sentences of a few settings, or the count of winners if there are many. */
    public List<String> sentences() {
        return answer.settings().size() > MAX_SENTENCES
                ? List.of(winners())
                : answer.settings().stream()
                        .map(setting -> (single.label(setting).isEmpty() ? "" : "With " + single.label(setting) + ", ")
                                + single.sentence(setting))
                        .toList();
    }

    /** Returns a sentence that counts the settings in which each value leads. */
    public String winners() {
        return leaders() + smallestLead() + firstDoubts();
    }

    private String leaders() {
        Map<String, List<Answer.Setting>> leaders = answer.settings().stream()
                .filter(AnswerSummary::hasOneLeader)
                .collect(Collectors.groupingBy(
                        setting -> single.name(setting.entries().get(0)), LinkedHashMap::new, Collectors.toList()));
        List<String> parts = leaders.entrySet().stream()
                .sorted(Comparator.comparingInt(led -> -led.getValue().size()))
                .map(led -> led.getKey() + lead(led.getValue()))
                .toList();
        boolean clear = answer.entries().anyMatch(entry -> entry.verdict() == Verdict.BEST);
        return (clear ? "" : "There is no clear winner. ") + "Of "
                + answer.settings().size() + " settings, "
                + (parts.isEmpty() ? "none has a single leader" : String.join("; ", parts)) + ".";
    }

    /** States each doubt that no note states, for the first setting that has it. */
    private String firstDoubts() {
        StringBuilder text = new StringBuilder();
        for (Doubt doubt : List.of(Doubt.BEST_PATHS, Doubt.REVERSED, Doubt.UNSETTLED)) {
            List<Answer.Setting> affected = answer.settings().stream()
                    .filter(setting -> !setting.casting(doubt).isEmpty())
                    .toList();
            if (!affected.isEmpty()) {
                text.append(affected.size() > 1 ? " In " + affected.size() + " settings, such as " : " With ")
                        .append(single.label(affected.get(0)))
                        .append(":")
                        .append(single.doubt(affected.get(0), doubt));
            }
        }
        return text.toString();
    }

    /** Returns a sentence on the significant lead that is smallest, with its interval. */
    private String smallestLead() {
        return answer.settings().stream()
                .filter(setting -> setting.entries().get(0).verdict() == Verdict.BEST
                        && setting.entries().get(1).competes()
                        && AnswerText.hasPlainMargin(setting))
                .min(Comparator.comparingDouble(
                        setting -> Math.abs(setting.entries().get(1).margin().percent())))
                .map(setting -> {
                    Answer.Entry second = setting.entries().get(1);
                    return " The smallest clear lead is that of "
                            + single.name(setting.entries().get(0)) + " over " + single.name(second) + " with "
                            + single.label(setting) + ": "
                            + second.margin()
                                    .text(
                                            single.unit(second),
                                            second.candidate().cutOff()) + ".";
                })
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
        List<Answer.Setting> clear = led.stream()
                .filter(setting -> setting.entries().get(0).verdict() == Verdict.BEST)
                .toList();
        List<Margin> percents = led.stream()
                .filter(AnswerText::hasPlainMargin)
                .map(Answer.Setting::entries)
                .filter(entries -> !entries.get(1).candidate().cutOff())
                .map(entries -> entries.get(1).margin())
                .filter(margin -> Double.isFinite(margin.percent()))
                .sorted(Comparator.comparingDouble(margin -> Math.abs(margin.percent())))
                .toList();
        List<String> margins = percents.stream().map(Margin::share).distinct().toList();
        String by = margins.isEmpty()
                ? ""
                : ", with a gap of " + margins.get(0)
                        + (margins.size() > 1 ? " to " + margins.get(margins.size() - 1) : "") + " %"
                        + (percents.size() < led.size() ? " in " + percents.size() + " of them" : "");
        if (clear.size() == led.size()) {
            return " is significantly best in " + where(clear) + by;
        }
        return " leads in " + where(led) + by
                + (clear.isEmpty() ? " (not significantly)" : ", and significantly in " + where(clear));
    }

    /** Counts some settings, and names them unless they are all. */
    private String where(List<Answer.Setting> some) {
        return some.size()
                + (some.size() == answer.settings().size()
                        ? ""
                        : " (" + SettingNames.of(some, answer.settings()) + ")");
    }

    private static boolean hasOneLeader(Answer.Setting setting) {
        Verdict first = setting.entries().get(0).verdict();
        return setting.entries().size() > 1
                && AnswerText.tied(setting) == 1
                && first != Verdict.CUT_OFF
                && first != Verdict.CANNOT_DIFFER;
    }
}
