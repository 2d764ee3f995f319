package egoist.sim.experiment;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.sim.harness.JoinTimes;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Examines the final links of a simulation, and warns the user about two patterns that the author of a neighbour
 * selection policy probably did not intend:
 *
 * <ul>
 *   <li>Many pairs of peers have chosen each other, although one link between them already carries traffic in both
 *       directions. Each such pair wastes a link.
 *   <li>Most links lead to peers that joined earlier than the peer that opened the link. This suggests that peers keep
 *       the neighbours that they found when they joined.
 * </ul>
 */
final class LinkNotes {
    private static final double MIN_LOST_SHARE = 0.05;

    /** A note needs more than this share of links to peers that joined earlier. Chance alone gives one half. */
    private static final double MIN_EARLIER_SHARE = 0.6;

    /** The share must also exceed one half by this many standard deviations. */
    private static final double MIN_DEVIATIONS = 4;

    private LinkNotes() {}

    static List<Note> of(Scenario scenario, SimulationResult run, Supplier<NetworkCache.Shared> network) {
        if (scenario.floods()) {
            return List.of();
        }
        Optional<Note> order = scenario.simulated() && scenario.start() == null
                ? joinOrder(
                        scenario,
                        run,
                        new JoinTimes(network.get().seeds, scenario.timing().joinOverMicros()))
                : Optional.empty();
        return Stream.concat(lost(scenario, run).stream(), order.stream()).toList();
    }

    /** Returns a note if many two-way links were opened from both ends, although there were enough other peers. */
    private static Optional<Note> lost(Scenario scenario, SimulationResult run) {
        Scenario.Chosen<WiringPolicy> policy =
                scenario.policies().get(run.simulation().policy());
        if (policy.made().linkUse() != WiringPolicy.LinkUse.BOTH_WAYS
                || scenario.groups().all().stream().anyMatch(group -> group.policy() != null)) {
            return Optional.empty();
        }
        Wiring[] wirings = run.wirings();
        long chosen = count(wirings, (from, to) -> true);
        long lost = count(
                wirings,
                (from, to) -> from < to && wirings[to].contains(from) && hasOthers(run, from) && hasOthers(run, to));
        if (lost <= MIN_LOST_SHARE * chosen || 2 * chosen > wirings.length * (wirings.length - 1L)) {
            return Optional.empty();
        }
        return Optional.of(NoteKind.LOST_LINKS
                .note(
                        Note.POLICY + " loses ",
                        (int) Math.round(100.0 * lost / chosen),
                        " % of its links, because two peers that choose each other get only one")
                .onPolicies(List.of(policy.label()))
                .advising(
                        policy.selection().program() == null
                                ? "no setting prevents that"
                                : policy.selection().isJava()
                                        ? "add Reads.Input.IN_LINKS to its reads(), and skip the peers in problem.observed().inLinks()"
                                        : "add \"in_links\" to its reads, and skip the peers in problem.in_links"));
    }

    /**
     * A peer that has a link with all others, such as the only one that accepts links, loses nothing by a second link.
     */
    private static boolean hasOthers(SimulationResult run, int peer) {
        return run.overlay().degree(peer) < run.wirings().length - 1;
    }

    /** Returns a note if most links lead to peers that joined before their opener. */
    private static Optional<Note> joinOrder(Scenario scenario, SimulationResult run, JoinTimes joins) {
        Wiring[] wirings = run.wirings();
        long[] times =
                IntStream.range(0, wirings.length).mapToLong(joins::micros).toArray();
        double chosen = count(wirings, (from, to) -> true);
        double earlier =
                count(wirings, (from, to) -> times[to] < times[from] || (times[to] == times[from] && to < from));
        if (earlier <= MIN_EARLIER_SHARE * chosen || 2 * earlier - chosen < MIN_DEVIATIONS * Math.sqrt(chosen)) {
            return Optional.empty();
        }

        return Optional.of(NoteKind.JOIN_ORDER
                .note(
                        "",
                        (int) Math.round(100 * earlier / chosen),
                        " % of the links of " + Note.POLICY
                                + " lead to peers that joined earlier, because a newcomer finds only those")
                .onPolicies(List.of(run.simulation().label()))
                .advising(
                        suitsGames(scenario)
                                ? Remedy.set(Mode.KEY, "game").followedBy(" to let all choose among all")
                                : Remedy.inWords("that is part of this study")));
    }

    /** Returns whether a scenario has none of the sockets, events, messages and budgets that a game refuses or leaves out. */
    private static boolean suitsGames(Scenario scenario) {
        return scenario.mode() != Mode.LIVE
                && scenario.setting("churn.model").equals("none")
                && scenario.faults().stream().noneMatch(fault -> fault.fromMicros() < fault.untilMicros())
                && !scenario.publishes()
                && !scenario.misbehaviour().happens()
                && scenario.groups().all().stream()
                        .allMatch(group -> group.churn() == null && group.misbehaviour() == null)
                && scenario.everyPolicy().stream().allMatch(policy -> Budgeted.kbpsOf(policy.made()) == 0);
    }

    /** Counts the chosen links that pass a test of their opener and their far end. */
    private static long count(Wiring[] wirings, BiPredicate<Integer, Integer> test) {
        long count = 0;
        for (int peer = 0; peer < wirings.length; peer++) {
            for (int i = 0; i < wirings[peer].size(); i++) {
                int far = wirings[peer].neighbour(i);
                count += !wirings[peer].donated(i) && far < wirings.length && test.test(peer, far) ? 1 : 0;
            }
        }
        return count;
    }
}
