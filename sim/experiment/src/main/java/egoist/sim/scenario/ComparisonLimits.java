package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.Setting;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.parameter.Durations;
import egoist.sim.application.propagation.Propagation;
import egoist.sim.data.PairValues;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Examines a scenario for reasons why its comparison of policies could mislead, and creates warnings for the report.
 * Examples are a varied setting that has no effect, a fault that the measurements miss, peers that join after measuring
 * has begun, and a timeout that is shorter than a round trip. It also warns if a simulated broadcast algorithm is given
 * knowledge that real peers would have to collect.
 */
final class ComparisonLimits {
    /**
     * Groups the points of a sweep that differ only in one setting, which has no effect at all of them for the same
     * reason.
     */
    private record Alike(Map<String, String> otherAxes, String reason) {}

    private ComparisonLimits() {}

    private static Stream<Note> unmatchedNames(Scenario scenario) {
        return scenario.data().stream()
                .filter(data -> data.understood().warnings().contains(PairValues.NO_COMMON_NODE))
                .map(data -> NoteKind.NO_COMMON_NODE.note(
                        "in " + data.file().getFileName() + ", " + PairValues.NO_COMMON_NODE));
    }

    private static Stream<Note> estimatedDelays(Scenario scenario) {
        return scenario.network().latency().data().stream()
                .flatMap(data -> data.understood().choices().estimates().stream())
                .map(share -> NoteKind.ESTIMATED_DELAYS.note("", share.percent(), " % " + share.what()));
    }

    static List<Note> of(Sweep sweep) {
        Set<Note> limits = new LinkedHashSet<>();
        Map<Note, List<String>> pointsByNote = new LinkedHashMap<>();
        Map<Point, List<UnusedRules.Rule>> rules = new HashMap<>();
        sweep.scenarios().forEach((point, scenario) -> {
            rules.put(point, UnusedRules.of(scenario));
            Stream.of(
                            freeKnowledge(scenario),
                            unseenFaults(scenario).stream(),
                            lateJoins(scenario).stream(),
                            unmatchedNames(scenario),
                            MatchedFiles.caveats(scenario),
                            estimatedDelays(scenario),
                            FaultNotes.of(scenario),
                            faultsInWarmup(scenario).stream(),
                            slowNetwork(scenario).stream())
                    .flatMap(notes -> notes)
                    .forEach(note -> pointsByNote
                            .computeIfAbsent(note, key -> new ArrayList<>())
                            .add(point.toString()));
        });
        pointsByNote.forEach((note, points) -> limits.add(note.atPoints(points)));
        if (!new RunLengths(sweep).areFitted()) {
            limits.add(NoteKind.DIFFERENT_RUNS
                    .note("the default warm-up and duration cannot be fitted to all faults and points")
                    .advising("give 'warmup' and 'duration' yourself"));
        }
        for (Axis axis : sweep.base().axes()) {
            Map<Alike, List<Point>> alike = new LinkedHashMap<>();
            sweep.scenarios().forEach((point, scenario) -> {
                List<String> paths = paths(scenario, axis);
                List<String> reasons = paths.stream()
                        .map(path -> whyNoEffect(scenario, rules.getOrDefault(point, List.of()), path, axis))
                        .distinct()
                        .toList();
                if (!reasons.isEmpty() && !reasons.contains("")) {
                    Map<String, String> others = new HashMap<>(point.values());
                    others.remove(axis.name());
                    alike.computeIfAbsent(new Alike(others, String.join("; ", reasons)), key -> new ArrayList<>())
                            .add(point);
                } else {
                    rules.getOrDefault(point, List.of()).stream()
                            .filter(rule -> !rule.whole()
                                    && paths.stream().anyMatch(rule.keys().asMatchPredicate()))
                            .forEach(rule -> limits.add(NoteKind.NO_EFFECT
                                    .note(sentence(rule, axis))
                                    .along(axis.name())));
                }
            });
            Map<String, List<String>> byNote = new LinkedHashMap<>();
            alike.values().removeIf(points -> points.size() < 2);
            alike.forEach((key, points) -> byNote.computeIfAbsent(
                            points.stream()
                                    .map(point -> point.values().get(axis.name()))
                                    .collect(Collectors.joining(
                                            ", ", axis.name() + " = ", " cannot differ: " + key.reason)),
                            note -> new ArrayList<>())
                    .addAll(points.stream().map(Point::toString).toList()));
            byNote.forEach((note, points) ->
                    limits.add(NoteKind.NO_EFFECT.note(note).along(axis.name()).atPoints(points)));
        }
        return List.copyOf(limits);
    }

    /**
     * Returns a note if some peers have not joined at the first measured sample, so that the overlay has fewer than n
     * peers.
     */
    private static Optional<Note> lateJoins(Scenario scenario) {
        Scenario.Timing timing = scenario.timing();
        long firstSample = (timing.warmupMicros() / timing.sampleMicros() + 1) * timing.sampleMicros();
        if (!scenario.simulated() || scenario.floods() || timing.joinOverMicros() <= firstSample) {
            return Optional.empty();
        }
        boolean never = timing.joinOverMicros() > timing.durationMicros();
        double joined = (double) (never ? timing.durationMicros() : firstSample) / timing.joinOverMicros();
        String effect = never
                ? "never join, because 'join-over' exceeds 'duration'"
                : "have not joined at the first measured sample, because 'join-over' exceeds 'warmup'";
        return Optional.of(NoteKind.LATE_JOINS
                .note("about ", (int) Math.max(1, Math.round(100 * (1 - joined))), " % of the peers " + effect)
                .advising(Remedy.set("join-over", scenario.speedUp().written(timing.warmupMicros() / 2))));
    }

    /** Returns a note on the earliest fault that the warm-up hides. */
    private static Optional<Note> faultsInWarmup(Scenario scenario) {
        long warmup = scenario.simulated() ? scenario.timing().warmupMicros() : 0;
        return scenario.faults().stream()
                .filter(fault -> RunLengths.hides(warmup, fault.fromMicros(), fault.untilMicros()))
                .min(Comparator.comparingLong(Fault::fromMicros))
                .map(fault -> {
                    String key = "faults[" + scenario.faults().indexOf(fault) + "]";
                    String effect = fault.untilMicros() <= warmup
                            ? " lies within the warm-up, so the means leave it out"
                            : " begins during the warm-up, so the means leave out its start";
                    return NoteKind.UNSEEN_FAULT
                            .note(key + effect)
                            .advising(Remedy.set("warmup", scenario.setting(key + ".from")));
                });
    }

    /** Returns notes on the timeouts that expire before the replies to pings arrive. */
    private static List<Note> slowNetwork(Scenario scenario) {
        List<Note> notes = new ArrayList<>();
        long median = scenario.simulated() && !scenario.floods() ? RoundTrips.median(scenario) : 0;
        if (median > scenario.protocol().micros("ping-timeout")) {
            long timeout = longEnough(scenario);
            long ping = scenario.protocol().micros("ping");
            Remedy remedy = Remedy.set("protocol.ping-timeout", Durations.text(timeout));
            notes.add(exceeded(median, "'protocol.ping-timeout', so most peers seem dead")
                    .advising(
                            ping > 0 && ping < timeout
                                    ? remedy.and(
                                            "protocol.ping", scenario.speedUp().written(2 * timeout))
                                    : remedy));
        } else {
            shortTimeout(scenario).ifPresent(notes::add);
        }
        if (median > scenario.protocol().micros("boot-delay")) {
            notes.add(exceeded(
                            median,
                            "'protocol.boot-delay', so even random links favour the near peers that answer first")
                    .advising(Remedy.set("protocol.boot-delay", Durations.text(longEnough(scenario)))));
        }
        return notes;
    }

    private static Note exceeded(long medianMicros, String wait) {
        return NoteKind.SHORT_TIMEOUT.note(
                "the median round trip of ", (int) (medianMicros / 1000), " ms exceeds " + wait);
    }

    /** Returns twice the longest round trip, which allows for jitter, rounded up to whole seconds. */
    private static long longEnough(Scenario scenario) {
        return (2 * RoundTrips.longest(scenario) / 1_000_000 + 1) * 1_000_000;
    }

    /** Returns a note if the default timeout was shortened to fit {@code ping}, and is now below a round trip. */
    private static Optional<Note> shortTimeout(Scenario scenario) {
        boolean fitted = scenario.settings().stream()
                .anyMatch(setting -> setting.path().equals("protocol.ping-timeout")
                        && setting.origin().isFitted());
        long roundTrip = fitted && scenario.simulated() ? RoundTrips.longest(scenario) : 0;
        if (roundTrip < scenario.protocol().micros("ping-timeout")) {
            return Optional.empty();
        }
        return Optional.of(NoteKind.SHORT_TIMEOUT
                .note(
                        "the default 'protocol.ping-timeout' is below a round trip of ",
                        (int) (roundTrip / 1000),
                        " ms, so distant peers may seem dead")
                .advising("lengthen 'protocol.ping'")
                .withDetail("The timeout was shortened to fit that interval."));
    }

    /** Returns notes on the faults that the costs cannot show, so that the policies would seem to withstand them. */
    private static List<Note> unseenFaults(Scenario scenario) {
        if (!scenario.simulated()) {
            return List.of();
        }
        List<Note> notes = new ArrayList<>();
        long sample = scenario.timing().sampleMicros();
        for (int i = 0; i < scenario.faults().size(); i++) {
            Fault fault = scenario.faults().get(i);
            String subject = "faults[" + i + "]";
            for (int peers : scenario.peers()) {
                FaultModels.whyIdle(fault, peers)
                        .ifPresent(why -> notes.add(
                                NoteKind.NO_EFFECT.note(subject + " has no effect between peers, because " + why)));
            }
            long nextSample = (fault.fromMicros() + sample - 1) / sample * sample;
            long start = Math.max(fault.fromMicros(), scenario.timing().warmupMicros());
            if (!fault.isCrash() && start < fault.untilMicros() && fault.untilMicros() <= nextSample) {
                String shorter = scenario.speedUp().written((fault.untilMicros() - start + 1) / 2);
                notes.add(NoteKind.UNSEEN_FAULT
                        .note(subject + " falls between two samples, so only the paths that it cuts count")
                        .advising(Remedy.set("sample", shorter).followedBy(" to see its delays")));
            } else if (fault.delays()) {
                misweighted(scenario, fault, subject).ifPresent(notes::add);
            }
        }
        return notes;
    }

    /** Returns a note if a fault's share of the samples is off by more than a fifth from its share of the measured time. */
    private static Optional<Note> misweighted(Scenario scenario, Fault fault, String subject) {
        long sample = scenario.timing().sampleMicros();
        long warmup = scenario.timing().warmupMicros();
        long end = scenario.timing().durationMicros();
        long length = Math.min(end, fault.untilMicros()) - Math.max(warmup, fault.fromMicros());
        long covered =
                Math.min(end, fault.untilMicros() - 1) / sample - Math.max(warmup, fault.fromMicros() - 1) / sample;
        long samples = Math.max(1, end / sample - warmup / sample);
        long counted = (end - warmup) / samples * covered;
        if (length <= 0 || Math.abs(counted - length) <= length / 5) {
            return Optional.empty();
        }
        SpeedUp speedUp = scenario.speedUp();
        return Optional.of(NoteKind.UNSEEN_FAULT
                .note(subject + " takes " + speedUp.written(length)
                        + " of the measured time, but the samples count its delays for " + speedUp.written(counted))
                .advising(Remedy.set("sample", speedUp.written((length + 9) / 10))));
    }

    /** Returns the settings that an axis sets. A key without an index applies to every item of a list. */
    private static List<String> paths(Scenario scenario, Axis axis) {
        Predicate<String> isSet = UnusedRules.below(Pattern.quote(axis.key())).asMatchPredicate();
        return scenario.settings().stream()
                .map(Setting::path)
                .filter(path -> isSet.test(path) || (path.contains("[") && isSet.test(path.replaceAll("\\[\\d+]", ""))))
                .toList();
    }

    private static String whyNoEffect(Scenario scenario, List<UnusedRules.Rule> rules, String path, Axis axis) {
        return UnusedRules.ofWholeRun(rules, path)
                .map(rule -> sentence(rule, axis))
                .orElseGet(() -> senders(scenario)
                        .filter(sender -> path.equals(sender.prefix + "forwarding.pieces")
                                || path.equals(sender.prefix + "forwarding.piece-bytes"))
                        // A user's rule may use parameters of these names for anything.
                        .filter(sender -> !scenario.setting(sender.prefix + "forwarding.rule")
                                .matches(".*[./].*"))
                        .flatMap(sender -> Stream.ofNullable(sender.rule.pieces())
                                .map(pieces -> "the number of pieces is " + pieces.needed(sender.bytes)
                                        + ", the smaller of 'pieces' and the message's " + sender.bytes
                                        + " bytes divided by 'piece-bytes'"))
                        .findFirst()
                        .orElse(""));
    }

    private static String sentence(UnusedRules.Rule rule, Axis axis) {
        return rule.subject() + " does not use " + axis.key() + (rule.advice().isEmpty() ? "" : "; " + rule.advice());
    }

    /** @param prefix the start of the paths of its settings */
    private record Sender(String prefix, ForwardingRule rule, int bytes, boolean isApplication) {}

    private static Stream<Sender> senders(Scenario scenario) {
        List<Sender> senders = new ArrayList<>();
        for (int i = 0; i < scenario.applications().size(); i++) {
            if (scenario.applications().get(i) instanceof Propagation each && each.rule() != null) {
                senders.add(new Sender(
                        "applications[" + i + "].", each.rule(), (int) Math.round(1000 * each.kbytes()), true));
            }
        }
        // With repair, peers run the nodes' code, which knows only what messages have brought it.
        scenario.messages().published().forEach((name, load) -> {
            if (!load.repair()) {
                String rule = MessagesBlock.path(scenario, name, "forwarding.rule");
                senders.add(new Sender(rule.replace("forwarding.rule", ""), load.rule(), load.bytes(), false));
            }
        });
        return senders.stream();
    }

    private static Stream<Note> freeKnowledge(Scenario scenario) {
        boolean departures = scenario.simulated()
                && (scenario.faults().stream().anyMatch(Fault::isCrash) || ScenarioChurn.exists(scenario));
        return senders(scenario).flatMap(sender -> {
            Pieces pieces = sender.rule.pieces();
            String knows = sender.rule.needsOverlay()
                    ? "all links and their true delays"
                    : pieces != null && pieces.direct() ? "all members and reaches them without links" : "";
            if (knows.isEmpty()) {
                return Stream.empty();
            }
            String statement = (sender.isApplication ? "" : "without repair, ")
                    + scenario.setting(sender.prefix + "forwarding.rule") + " knows " + knows
                    + ", at no cost in traffic";
            Note note = departures && sender.isApplication
                    ? NoteKind.FORESIGHT
                            .note(statement + "; it also knows at once who has left")
                            .withDetail("Other rules still send to those peers.")
                    : NoteKind.KNOWLEDGE.note(statement + "; real peers would have to learn that");
            return Stream.of(
                    note.onFigures(sender.isApplication ? List.of("propagation", "reception") : List.of("messages")));
        });
    }
}
