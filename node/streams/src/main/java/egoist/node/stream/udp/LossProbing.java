package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.RouteRanking;
import egoist.node.stream.route.TrafficClass;
import egoist.node.stream.route.Transport;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the packet loss of an alternative route for forwarded UDP datagrams, by sending extra pings until the result
 * is statistically clear. It tests one route at a time, in two situations:
 *
 * <ul>
 *   <li><em>Escape</em>: the current route keeps losing datagrams, so the traffic might move to the tested route. Both
 *       routes are measured during the same period, so that loss on a link which they share does not cause a move.
 *   <li><em>Return</em>: the tested route is shorter, and is avoided only because it lost datagrams earlier. The
 *       traffic might move back to it.
 * </ul>
 *
 * <p>The traffic escapes if a likelihood-ratio test shows less loss on the tested route. To test a return, this class
 * sends enough pings that about ten would be lost if the route were still as lossy as before. The traffic returns if
 * {@link RouteRanking}, given the new measurements, prefers that route.
 *
 * <p>A shorter route that was left because of its loss is tested again later. The wait grows fourfold each time,
 * because the forwarded traffic may itself have overloaded the route. Such a route shows no loss while it is unused.
 */
final class LossProbing {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_NANOS = 60 * SECOND;
    private static final int MAX_PER_SECOND = 200;
    private static final int MAX_PROBES = 3000;
    private static final int MIN_PROBES = 100;
    /** The lost probes after which a candidate that is no better is given up. */
    private static final int HOPELESS = 4;
    /** A return must be probed long enough to lose this many probes, if the route has not recovered. */
    private static final int EXPECTED_LOSSES = 10;

    private final RouteRanking ranking;
    private final GlobalId exit;
    private final ProbeBudget budget;
    private @Nullable Run run;

    /** The probing of one candidate. */
    private static final class Run {
        private final FlowRoute inUse;
        private final FlowRoute candidate;
        /** The loss on the route in use that caused an escape; none for a return. */
        private final LossCount cause;

        private final LossCount inUseBefore;
        private final LossCount candidateBefore;
        private final int limit;
        private final long beganNanos;
        private long probedNanos;
        private int probes;

        private Run(FlowRoute inUse, FlowRoute candidate, LossCount cause, int limit, long now) {
            this.inUse = inUse;
            this.candidate = candidate;
            this.cause = cause;
            this.inUseBefore = inUse.loss.total();
            this.candidateBefore = candidate.loss.total();
            this.limit = limit;
            this.beganNanos = now;
            this.probedNanos = now;
        }

        private boolean isEscape() {
            return cause.sent() > 0;
        }
    }

    LossProbing(RouteRanking ranking, GlobalId exit, ProbeBudget budget) {
        this.ranking = ranking;
        this.exit = exit;
        this.budget = budget;
    }

    /** Returns the route that is being probed, if any. */
    @Nullable
    FlowRoute candidate() {
        return run == null ? null : run.candidate;
    }

    /** Begins to probe the first of the candidates that qualifies for an escape or a return, if the budget suffices. */
    void consider(FlowRoute inUse, List<FlowRoute> candidates, long now) {
        LossCount cause = inUse.loss.ongoing(now);
        for (FlowRoute route : candidates) {
            if (run == null && cause.sent() > 0) {
                considerEscape(inUse, route, cause, now);
            }
        }
        for (FlowRoute route : candidates) {
            if (run == null) {
                considerReturn(inUse, route, now);
            }
        }
    }

    private void considerEscape(FlowRoute inUse, FlowRoute route, LossCount cause, long now) {
        double weight = cause.outWeight();
        double needed = cause.probesToProve();
        long delay = ranking.expectedDelayNanos(exit, inUse.route(), TrafficClass.DATAGRAMS, inUse.roundTripNanos());
        if (route.backoff.allowsEscape(cause.lowerBound(weight), now)
                && RouteRanking.isShorter(route.route(), route.roundTripNanos(), delay)
                && needed <= Math.min(MAX_PROBES, budget.available())) {
            ranking.forgetLoss(exit, inUse.route(), Transport.UDP);
            begin(new Run(inUse, route, cause, (int) Math.min(MAX_PROBES, MIN_PROBES + 3 * needed), now));
        }
    }

    private void considerReturn(FlowRoute inUse, FlowRoute route, long now) {
        double loss = route.backoff.loss();
        int probes =
                loss == 0 ? MIN_PROBES : (int) Math.max(MIN_PROBES, Math.min(MAX_PROBES, EXPECTED_LOSSES / (2 * loss)));
        // A return is not urgent, so it leaves enough for an escape.
        if (route.backoff.allowsReturn(now)
                && ranking.expectedDelayNanos(exit, route.route(), TrafficClass.DATAGRAMS, 0) > 0
                && RouteRanking.isShorter(route.route(), route.roundTripNanos(), inUse.roundTripNanos())
                && 2 * probes <= budget.available()) {
            begin(new Run(inUse, route, LossCount.NONE, probes, now));
        }
    }

    private void begin(Run next) {
        ranking.forgetLoss(exit, next.candidate.route(), Transport.UDP);
        run = next;
    }

    /** Returns a route for each probe to send now. */
    List<FlowRoute> due(long now) {
        Run running = run;
        if (running == null) {
            return List.of();
        }
        // Slower probing proves more with each probe, because more data are counted meanwhile.
        int speed = budget.available() >= running.limit / 2 ? 2 : 1;
        double perSecond = Math.min(MAX_PER_SECOND, speed * budget.datagramsPerSecond());
        int wanted = (int) (perSecond * Math.min(SECOND, now - running.probedNanos) / SECOND);
        int count = Math.min(Math.min(wanted, running.limit - running.probes), budget.available());
        if (count == 0) {
            return List.of();
        }
        running.probedNanos = now;
        running.probes += count;
        budget.spend(count);
        return Collections.nCopies(count, running.candidate);
    }

    /** Ends the probing if its result is clear. Returns the choice if the flows must move to the candidate. */
    @Nullable
    Choice decide(@Nullable FlowRoute inUse, List<FlowRoute> candidates, long now) {
        Run running = run;
        if (running == null) {
            return null;
        }
        FlowRoute candidate = running.candidate;
        boolean valid = inUse == running.inUse && candidates.contains(candidate);
        boolean over = !valid
                || now - running.beganNanos > MAX_NANOS
                || now - running.probedNanos > 2 * SECOND + 2 * candidate.roundTripNanos();
        LossCount probed = candidate.loss.total().minus(running.candidateBefore);
        Choice choice = valid
                ? ranking.better(exit, TrafficClass.DATAGRAMS, running.inUse.route(), List.of(candidate.route()), now)
                        .orElse(null)
                : null;
        if (running.isEscape()) {
            return decideEscape(running, probed, choice, over, now);
        }
        if (over && choice != null && choice.reason() == Choice.Reason.ROUND_TRIP && running.probes == running.limit) {
            run = null;
            return choice;
        }
        if (over || (probed.lost() >= HOPELESS && choice == null)) {
            run = null;
            candidate.backoff.failedReturn(probed.rate(0.5), now);
        }
        return null;
    }

    private @Nullable Choice decideEscape(
            Run running, LossCount probed, @Nullable Choice choice, boolean over, long now) {
        double weight = running.cause.outWeight();
        LossCount used = running.inUse.loss.total().minus(running.inUseBefore);
        if (choice != null && probed.isProvenBelow(used, weight)) {
            run = null;
            running.inUse.backoff.left(used.rate(weight), now);
            return new Choice(choice.route(), Choice.Reason.LOSS, now);
        }
        double loss = used.plus(running.cause).rate(weight);
        boolean hopeless = probed.lost() >= HOPELESS && probed.rate(weight) > loss / 2;
        boolean recovered = used.upperBound(weight) < running.cause.rate(weight) / 2;
        if (over || hopeless || recovered) {
            run = null;
            running.candidate.backoff.failedEscape(hopeless ? loss : used.rate(weight), now);
        }
        return null;
    }
}
