package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.Trend;
import egoist.sim.result.Outcomes;
import egoist.sim.result.ResultColumn;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the results of one neighbour selection policy, with one combination of an experiment's parameters, so that a
 * report can rank the policies. It reads the quantity to rank by, such as the delivery time of messages. It also reads
 * the facts needed to judge that quantity fairly, such as the share of undelivered messages and the traffic that the
 * policy caused.
 */
final class OutcomeValues {
    /** A time until a percentage of all receivers has a message. */
    private static final Pattern TIME = Pattern.compile("messages-(?:p|delivery-p|time-ms:)([0-9.]+)(?:-ms|-ms:all)?");

    /** The times that are a mean over messages, in which a message that never got so far counts with its deadline. */
    private static final String MEAN_TIMES = "messages-(reception-)?p[0-9.]+-ms(:group-.*)?|messages-time-ms:[0-9.]+";

    /** A percentile of the results that exist. A time until a percentage has a message is a mean over messages. */
    private static final Pattern PERCENTILE = Pattern.compile("(?::|delivery-)p([0-9.]+)");

    /** The share of the results beyond the other values of {@code at} that are no means. */
    private static final Map<String, Double> TAILS =
            Map.of("median", 0.5, "median-source", 0.5, "slowest-tenth", 0.1, "worst-target", 0.0);

    private final ObservationTable observations;
    private final Treatment treatment;
    private final String label;
    private final String plain;

    /** The end of the name, if the outcome is that of a group. */
    private final String ofGroup;

    private final Map<ExtraColumns, SeedValues> beside = new EnumMap<>(ExtraColumns.class);

    /** @param name {@code [label/]name[:at]} */
    OutcomeValues(ObservationTable observations, Treatment treatment, String name) {
        this.observations = observations;
        this.treatment = treatment;
        this.label = MeasureLabels.label(name);
        this.plain = MeasureLabels.plain(name);
        this.ofGroup = plain.contains(ObservationTable.OF_GROUP) ? plain.substring(plain.indexOf(':')) : "";
    }

    /** Returns whether the treatment has the outcome, even if it has no value. */
    boolean exists() {
        Set<String> names = observations.names(treatment);
        // A missing row means 0 only if the run had such messages at all.
        return names.contains(MeasureLabels.labelled(label, plain))
                || (observations.isZeroIfAbsent(plain)
                        && (!plain.matches("(messages|propagation)-.*")
                                || names.contains(
                                        MeasureLabels.labelled(label, plain.replaceFirst("-.*", "-copies")))));
    }

    /**
     * @param at the treatment with all its axes
     * @param declared the share of the pairs that the outcome leaves out, as declared
     */
    Candidate candidate(Treatment at, String declared, String noEffect) {
        String omits = isCostOfPaths() || (plain.endsWith("-cost-to-honest") && observations.lacksPenalty(treatment))
                ? ResultColumn.UNREACHABLE_SHARE.name()
                : declared;
        if (plain.startsWith("messages-")) {
            addMessages();
        } else if (plain.matches("(propagation|reception)-.*")) {
            addPropagation();
        } else if (!omits.isEmpty()) {
            SeedValues ofAll = values(omits.replace("-to-", "-"));
            beside.put(
                    ExtraColumns.DELIVERED,
                    (isMeasuredByGroup(omits) ? values(omits + ofGroup) : ofAll).map(missed -> 100 - 100 * missed));
        } else if (plain.equals(ResultColumn.COST.name() + ofGroup)) {
            // The first release recorded only the number of such pairs at the end.
            double pairs = treatment.peers() * (treatment.peers() - 1.0);
            beside.put(
                    ExtraColumns.NO_PATH,
                    percent(ResultColumn.UNREACHABLE_SHARE.name() + ofGroup)
                            .with(
                                    percent(ResultColumn.UNREACHABLE.name()),
                                    (share, count) -> Double.isNaN(share) ? count / pairs : share));
            if (observations.rewardsMissingPaths(treatment)) {
                beside.put(
                        ExtraColumns.DELIVERED,
                        percent(ResultColumn.UNREACHABLE_SHARE.name() + ofGroup).map(missing -> 100 - missing));
            }
        }
        if (plain.matches("(path-)?cost")) {
            beside.put(ExtraColumns.CONTROL, values(ResultColumn.BITS.name()).map(bits -> bits / 1e3));
        }
        if (plain.matches("(path-)?cost(:.*)?") && ofGroup.isEmpty()) {
            beside.put(ExtraColumns.MAX_LINKS, values("in-degree:max"));
        }
        if (observations.names(treatment).contains(Measured.REPLACED_SHARE)) {
            beside.put(
                    ExtraColumns.REPLACED,
                    observations.values(treatment, Measured.REPLACED_SHARE).map(share -> 100 * share));
        }
        if (observations.names(treatment).containsAll(RecoveryMeasures.ALL)) {
            addRecovery();
        }
        // A study with given initial links keeps its column even if none of those links has both ends online at the
        // end.
        beside.entrySet()
                .removeIf(column -> column.getKey() != ExtraColumns.REPLACED
                        && column.getValue().seeds().isEmpty());
        return new Candidate(
                at,
                values().with(
                                observations.withInfinite(treatment, MeasureLabels.labelled(label, plain)),
                                (finite, stored) -> Double.isInfinite(stored) ? stored : finite),
                observations.planned(treatment),
                beside,
                missing(),
                isMeanTime() ? countsLost() : isCutOff(plain),
                noEffect,
                curve(),
                paths(),
                observations.messageAdvice(treatment, label));
    }

    /** Returns whether the outcome is a mean time of messages whose lost share is known, which it is not up to 0.5. */
    private boolean isMeanTime() {
        return plain.matches(MEAN_TIMES) && (!observations.isEarlier() || deadlineMillis() > 0);
    }

    private double deadlineMillis() {
        return observations.messageAdvice(treatment, label).deadlineMicros() / 1e3;
    }

    /** Returns whether a mean time counts lost messages with their deadline, which makes it a lower bound. */
    private boolean countsLost() {
        return share(DeliveryLog.CUT_OFF).average() > (observations.isEarlier() ? DeliveryLog.FEW_LOST : 0);
    }

    /** Returns a share of messages that is measured for this outcome's time. */
    private SeedValues share(String measure) {
        return values(measure + ":" + plain);
    }

    /** Returns whether the outcome is a cost without a penalty, which is judged like the cost of the existing paths. */
    private boolean isCostOfPaths() {
        return ofAllPeers().equals(ResultColumn.COST.name()) && observations.lacksPenalty(treatment);
    }

    private Candidate.Paths paths() {
        return new Candidate.Paths(
                observations
                        .values(treatment, ResultColumn.PATH_COST.name() + ofGroup)
                        .average(),
                beside.getOrDefault(ExtraColumns.NO_PATH, percent(ResultColumn.UNREACHABLE_SHARE.name() + ofGroup))
                        .average(),
                // A longer run would not change what a fault has done.
                beside.containsKey(ExtraColumns.RECOVERY) && RecoveryMeasures.ALL.contains(plain)
                        ? Trend.NONE
                        : observations.trend(treatment, MeasureLabels.labelled(label, ofAllPeers())),
                observations.values(treatment, Measured.RING_LINKS + ":share").average());
    }

    private String ofAllPeers() {
        return plain.substring(0, plain.length() - ofGroup.length());
    }

    /** Returns the outcome of each finished seed. */
    SeedValues values() {
        SeedValues measured =
                plain.matches("messages-(delivered|complete)-share.*") ? ofScheduled(plain) : values(plain);
        if (observations.isEarlier() && isMeanTime() && !countsLost()) {
            measured = measured.with(
                    share(DeliveryLog.CUT_OFF), (mean, lost) -> DeliveryLog.withoutLost(mean, lost, deadlineMillis()));
        }
        return exists() ? measured : measured.map(absent -> Double.NaN);
    }

    private WorstCaseEstimate missing() {
        if (isRecoveryTime()) {
            // Like traffic, the time is taken to grow with the paths to restore.
            return WorstCaseEstimate.TRAFFIC;
        }
        String worst = observations
                .outcome(Outcomes.find(plain).isPresent() ? plain : ofAllPeers())
                .worst();
        if (isCostOfPaths()
                || (plain.equals(ResultColumn.COST.name()) && observations.rewardsMissingPaths(treatment))) {
            worst = "path-cost:max";
        }
        Matcher percentile = PERCENTILE.matcher(plain);
        double tail = percentile.find()
                ? 1 - Double.parseDouble(percentile.group(1)) / 100
                : TAILS.getOrDefault(plain.replaceFirst(".*:", ""), plain.equals(worst) ? 0.0 : 1.0);
        return switch (worst) {
            case "" -> WorstCaseEstimate.UNKNOWN;
            case "traffic" -> WorstCaseEstimate.TRAFFIC;
            case "deadline" -> new WorstCaseEstimate(observations.deadlineMillis(treatment), tail, false);
            case "slowest" -> new WorstCaseEstimate(slowestArrival(), tail, false);
            default -> new WorstCaseEstimate(values(worst).average(), tail, false);
        };
    }

    /** The application propagation has no deadline. */
    private double slowestArrival() {
        return observations.names(treatment).stream()
                .filter(name -> MeasureLabels.label(name).equals(label)
                        && MeasureLabels.plain(name).matches("(propagation|reception)-.*-ms(:.*)?"))
                .mapToDouble(name -> observations.values(treatment, name).average())
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
    }

    private void addMessages() {
        // In messages-p90-ms, the group is that of the sources; in the other measures, that of the receivers.
        String receivers = plain.startsWith("messages-p") ? "" : ofGroup;

        if (!plain.startsWith(DeliveryLog.DELIVERED)) {
            beside.put(
                    ExtraColumns.DELIVERED,
                    ofScheduled(DeliveryLog.DELIVERED + receivers).map(share -> 100 * share));
        }
        if (isMeanTime()) {
            beside.put(
                    ExtraColumns.LOST,
                    share(DeliveryLog.LOST).with(share(DeliveryLog.CUT_OFF), (left, cut) -> 100 * (left + cut)));
        }
        beside.put(ExtraColumns.SKIPPED, skipped().map(share -> 100 * share));
        beside.put(ExtraColumns.SOURCE_DOWN, percent(DeliveryLog.SOURCE_DOWN));
        beside.put(ExtraColumns.COPIES, values("messages-copies" + receivers));
        beside.put(
                ExtraColumns.KBYTES_PER_SECOND,
                values("messages-bits-per-s:payload")
                        .with(values("messages-bits-per-s:notices"), (payload, notices) -> (payload + notices) / 8e3));
    }

    private void addRecovery() {
        beside.put(ExtraColumns.RECOVERY, observations.values(treatment, RecoveryMeasures.RECOVERY));
        Map.of(
                        ExtraColumns.WORST,
                        RecoveryMeasures.WORST,
                        ExtraColumns.UNRECOVERED,
                        RecoveryMeasures.UNRECOVERED,
                        ExtraColumns.BEFORE,
                        RecoveryMeasures.BEFORE)
                .forEach((column, name) ->
                        beside.put(column, observations.values(treatment, name).map(share -> 100 * share)));
        if (isRecoveryTime()) {
            // A recovery restores only the paths that existed, which is quick if there were few.
            beside.put(ExtraColumns.DELIVERED, percent(RecoveryMeasures.BEFORE).map(missing -> 100 - missing));
        }
    }

    private boolean isRecoveryTime() {
        return plain.equals(RecoveryMeasures.RECOVERY) && beside.containsKey(ExtraColumns.RECOVERY);
    }

    private void addPropagation() {
        String missed = plain.replaceFirst("-.*", "-missed-share");
        if (!plain.matches("propagation-reached|.*-missed-share.*")) {
            beside.put(
                    ExtraColumns.DELIVERED,
                    isMeasuredByGroup(missed)
                            ? values(missed + ofGroup).map(share -> 100 - 100 * share)
                            : percent("propagation-reached"));
        }
        beside.put(ExtraColumns.COPIES, values("propagation-copies"));
        beside.put(ExtraColumns.KBYTES, values("propagation-received-kbytes"));
    }

    /** Results of 0.5 and earlier have most shares only for all peers, which must then stand for each group. */
    private boolean isMeasuredByGroup(String share) {
        String start = MeasureLabels.labelled(label, share) + ObservationTable.OF_GROUP;
        return !ofGroup.isEmpty() && observations.names().stream().anyMatch(name -> name.startsWith(start));
    }

    private boolean isCutOff(String name) {
        if (name.equals(RecoveryMeasures.RECOVERY)) {
            return values(RecoveryMeasures.UNRECOVERED).average() > 0;
        }
        if (!name.startsWith("messages-")) {
            return false;
        }
        // Delivery times, and all results of 0.5, are not marked as cut off. A time to reach a share of the receivers
        // must be cut off if less than that share was delivered.
        Matcher time = TIME.matcher(name);
        return values(DeliveryLog.CUT_OFF + ":" + name).average() > 0
                || (time.matches()
                        && 100
                                        * ofPublished(DeliveryLog.DELIVERED + ":surviving-sources")
                                                .average()
                                < Double.parseDouble(time.group(1)));
    }

    /** A group has only the times of a few percentages, whose names are like that of the outcome. */
    private Map<Double, Double> curve() {
        Map<Double, Double> curve = new TreeMap<>();
        if (plain.matches("(messages|propagation|reception)-.*") && !plain.endsWith("without-size")) {
            String[] around = ofGroup.isEmpty()
                    ? new String[] {plain.replaceFirst("-.*", "-time-ms:"), ""}
                    : plain.split("(?<=-p)[0-9.]+(?=-ms)", 2);
            Pattern point = Pattern.compile(Pattern.quote(MeasureLabels.labelled(label, around[0])) + "([0-9.]+)"
                    + Pattern.quote(around[around.length - 1]));
            for (String name : observations.names(treatment)) {
                Matcher percent = point.matcher(name);
                SeedValues times = percent.matches() ? observations.values(treatment, name) : SeedValues.NONE;
                if (times.isComplete() && !isCutOff(MeasureLabels.plain(name))) {
                    curve.put(Double.valueOf(percent.group(1)), times.average());
                }
            }
        }
        return curve;
    }

    /** Returns a share of all messages that were due. Earlier files have it as a share of the published ones. */
    private SeedValues ofScheduled(String name) {
        return observations.isEarlier()
                ? values(name).with(skipped(), (share, skipped) -> skipped == 1 ? 0 : share * (1 - skipped))
                : values(name);
    }

    private SeedValues ofPublished(String name) {
        return ofScheduled(name).with(skipped(), (share, skipped) -> share / (1 - skipped));
    }

    private SeedValues skipped() {
        return values(DeliveryLog.THROTTLED).with(values(DeliveryLog.SOURCE_DOWN), Double::sum);
    }

    private SeedValues percent(String name) {
        return values(name).map(share -> 100 * share);
    }

    /** Returns a measure of the same application or class, or else a result of the whole run. */
    private SeedValues values(String name) {
        return observations.values(
                treatment,
                name.matches("unreachable(-(to-)?share)?(:.*)?") ? name : MeasureLabels.labelled(label, name));
    }
}
