package egoist.node.stream.route;

import egoist.node.identity.GlobalId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route with the highest throughput for the bulk transfers between this node and one other member. Downloads,
 * uploads and two-way transfers each have their own instance. While the network is the bottleneck, this class moves the
 * transfers to other routes in turn, measures each route, and keeps the fastest. Each such measurement is a
 * <em>trial</em>.
 *
 * <p>Pauses between transfers are not counted, so a series of short transfers is treated like one long transfer. The
 * class is not thread-safe.
 */
public final class ThroughputTrials {
    /** The shortest measurement of the route in use that a trial may be compared with. */
    private static final double MIN_SECONDS = 2;
    /** The length of a measurement that chance affects little. */
    private static final double STEADY_SECONDS = 5;

    /** A relay that carries this share of its rate limit can carry little more, so a short measurement is enough. */
    private static final double SATURATED_SHARE = 0.85;

    private static final double SATURATED_SECONDS = 0.75;
    /** The share of the time in which the network must hold a transfer back to count as its limit. */
    private static final double LIMITED_SHARE = 0.6;
    /** A fall to this share of the route's usual throughput shows that the network has changed. */
    private static final double COLLAPSE_SHARE = 0.5;
    /**
     * A route that was left after its throughput collapsed is tried once more if it used to be this many times as fast
     * as the route in use.
     */
    private static final double RECHECK_GAIN = 1.5;
    /** The time over which the usual throughput is averaged. */
    private static final double USUAL_SECONDS = 15;

    private static final double MIN_DEVIATIONS = 0.5;
    private static final double MAX_DEVIATIONS = 4;
    /** How long streams may take to reach a route before it counts as failed. */
    private static final double ARRIVAL_SECONDS = 6;
    /** The rate that slow start is assumed to reach on a route that has no measurement yet. */
    private static final double TYPICAL_BYTES_PER_SECOND = 1e6;

    private final RouteRanking ranking;
    private final GlobalId exit;
    private final TrafficClass traffic;
    private final Routes routes;
    private final TrialBudget budget = new TrialBudget();
    private final RateWindow window = new RateWindow();
    /** The routes that have a throughput, the one that was used longest ago first. */
    private final List<Route> tried = new ArrayList<>();
    /** The routes that have not been tried since the throughput collapsed. */
    private final Set<Route> outdated = new HashSet<>();

    /** What routes carried before their throughput collapsed, until they have been tried again. */
    private final Map<Route, Double> beforeCollapse = new HashMap<>();

    private Choice home;
    private @Nullable Trial trial;
    private boolean settled;
    private double secondsOnRoute;
    private double secondsOffRoute;
    private double secondsCollapsed;
    private double usualRate;
    /** The standard deviations by which a route must win. Each narrow win raises it, so that chance cannot go on moving streams. */
    private double deviations = MIN_DEVIATIONS;

    /**
     * What the streams of the class achieved together in a short interval.
     *
     * @param route the route that most of them were using
     * @param limited whether the network held back any of them
     */
    public record Sample(Route route, long bytes, double seconds, boolean limited) {}

    /**
     * A route that the streams may use.
     *
     * @param maxBytesPerSecond the relay's rate limit; infinite for the direct route
     */
    public record Candidate(Route route, double roundTripSeconds, double maxBytesPerSecond) {}

    /** The node's knowledge of the routes to the destination. */
    public interface Routes {
        Candidate describe(Route route);

        /** Returns the routes worth trying instead of that one, the most promising first. */
        List<Candidate> alternatives(Route inUse);

        /** Reports that a trial has changed the route. The rates are in bytes per second. */
        void changed(Route route, double rate, double previousRate);
    }

    public ThroughputTrials(RouteRanking ranking, GlobalId exit, TrafficClass traffic, Routes routes, Choice first) {
        this.ranking = ranking;
        this.exit = exit;
        this.traffic = traffic;
        this.routes = routes;
        this.home = first;
    }

    /** Returns the route that the streams should take now; empty until the first trial, when any route will do. */
    public Optional<Route> route() {
        return settled ? Optional.of(target()) : Optional.empty();
    }

    public boolean isOnTrial() {
        return trial != null;
    }

    private Route target() {
        return trial == null ? home.route() : trial.route;
    }

    /** Processes the next interval in which data were transferred or were held up. */
    public void add(Sample sample, long now) {
        if (sample.route().equals(target())) {
            secondsOffRoute = 0;
            if (trial == null) {
                measure(sample, now);
            } else if (trial.add(sample)) {
                judge(trial, now);
            }
            return;
        }
        secondsOffRoute += sample.seconds();
        if (!settled) {
            stay(new Choice(sample.route(), Choice.Reason.DEFAULT, now));
        } else if (secondsOffRoute > ARRIVAL_SECONDS) {
            abandonTarget(sample.route(), now);
        }
    }

    private void abandonTarget(Route used, long now) {
        remember(target(), 0, now);
        beforeCollapse.remove(target());
        if (trial == null) {
            outdated.add(home.route()); // it was the best route, so it is tried again as soon as it is offered
            stay(new Choice(used, Choice.Reason.FAILOVER, now));
        } else {
            budget.charge(trial.cause, 0);
            cancelTrial();
        }
    }

    /** Ends a trial without a result, because the transfer has stopped or its route does not answer. */
    public void cancelTrial() {
        if (trial != null) {
            trial = null;
            stay(home);
        }
    }

    private void stay(Choice choice) {
        usualRate = choice.route().equals(home.route()) ? usualRate : 0;
        home = choice;
        window.clear();
        secondsOnRoute = 0;
        secondsOffRoute = 0;
        secondsCollapsed = 0;
        if (settled) {
            ranking.recordChoice(exit, traffic, choice);
        }
    }

    private void remember(Route route, double rate, long now) {
        ranking.recordThroughput(exit, route, traffic, rate, now);
        outdated.remove(route);
        tried.remove(route);
        tried.add(route);
    }

    private double warmUpSeconds(Candidate route) {
        return Trial.warmUpSeconds(route.roundTripSeconds(), Math.max(TYPICAL_BYTES_PER_SECOND, usualRate));
    }

    private void measure(Sample sample, long now) {
        Candidate inUse = routes.describe(home.route());
        budget.elapse(sample.seconds());
        if (secondsOnRoute >= warmUpSeconds(inUse)) {
            window.add(sample);
        }
        secondsOnRoute += sample.seconds();
        boolean saturated = window.rate(STEADY_SECONDS) >= SATURATED_SHARE * inUse.maxBytesPerSecond();
        if (window.seconds() < (saturated ? SATURATED_SECONDS : MIN_SECONDS)) {
            return;
        }
        boolean limited = window.limitedShare(MIN_SECONDS) >= LIMITED_SHARE;
        watchForCollapse(limited, sample.seconds());
        double rate = Math.min(inUse.maxBytesPerSecond(), window.rate(STEADY_SECONDS));
        if (secondsCollapsed == 0) {
            usualRate = usualRate == 0
                    ? rate
                    : usualRate + (rate - usualRate) * Math.min(1, sample.seconds() / USUAL_SECONDS);
        }
        // What an application offers is only a lower bound of what the route carries.
        if (limited || rate > ranking.throughput(exit, home.route(), traffic)) {
            remember(home.route(), rate, now);
        }
        if (limited && secondsCollapsed == 0) {
            considerTrial(rate, now);
        }
    }

    /** After a collapse, what was measured of the other routes is outdated too. A single stall is no collapse. */
    private void watchForCollapse(boolean limited, double seconds) {
        boolean low = limited && window.rate(MIN_SECONDS) < COLLAPSE_SHARE * usualRate;
        secondsCollapsed = low ? secondsCollapsed + seconds : 0;
        if (secondsCollapsed > MIN_SECONDS) {
            secondsCollapsed = 0;
            beforeCollapse.merge(home.route(), usualRate, Math::max);
            usualRate = 0;
            window.keep(MIN_SECONDS);
            routes.alternatives(home.route()).forEach(other -> outdated.add(other.route()));
        }
    }

    private void considerTrial(double rate, long now) {
        List<Candidate> others = routes.alternatives(home.route()).stream()
                .filter(other -> RouteRanking.carriesMore(other.route(), other.maxBytesPerSecond(), rate))
                .toList();
        Optional<Trial> next = alarm(others, rate, now)
                .or(() -> others.stream()
                        .filter(other -> !tried.contains(other.route()) && isDue(other, rate))
                        .findFirst()
                        .map(other -> new Trial(other, TrialBudget.Cause.UNTRIED, rate, window.variation())))
                .or(() -> others.stream()
                        .filter(other -> budget.allowsRoutine())
                        .min(Comparator.comparingInt(other -> tried.indexOf(other.route())))
                        .map(other -> new Trial(other, TrialBudget.Cause.ROUTINE, rate, window.variation())));
        next.ifPresent(started -> {
            trial = started;
            settled = true;
            ranking.recordChoice(exit, traffic, new Choice(started.route, Choice.Reason.TRIAL, now));
        });
    }

    /** The direct route is tried at once, because a forward must never be much slower than a plain connection. */
    private boolean isDue(Candidate untried, double rate) {
        // A connection that is still speeding up would lose its progress, and would set too low a baseline.
        return untried.route().isDirect()
                || (!window.isGrowing()
                        && budget.allowsUntried(untried.maxBytesPerSecond() / rate, Trial.worstCost(untried, rate)));
    }

    /** Returns a trial of a route that has carried more than the one in use does now, or that is outdated. */
    private Optional<Trial> alarm(List<Candidate> others, double rate, long now) {
        if (!budget.allowsAlarm()) {
            return Optional.empty();
        }
        double margin = Math.max(
                window.seconds() < STEADY_SECONDS ? 1 / COLLAPSE_SHARE : 1,
                Math.pow(1 + deviations * window.variation(), 2));
        // A passing disturbance of all routes may have let a slower one win.
        beforeCollapse.forEach((route, earlier) -> {
            if (!route.equals(home.route()) && window.seconds() >= STEADY_SECONDS && earlier > RECHECK_GAIN * rate) {
                outdated.add(route);
            }
        });
        List<Route> known = others.stream().map(Candidate::route).toList();
        Optional<Route> better = ranking.better(exit, traffic, home.route(), known, now)
                .map(Choice::route)
                .filter(route -> ranking.throughput(exit, route, traffic) > margin * rate);
        return better.or(() -> known.stream().filter(outdated::contains).findFirst())
                .map(route -> new Trial(routes.describe(route), TrialBudget.Cause.ALARM, rate, window.variation()));
    }

    private void judge(Trial ended, long now) {
        trial = null;
        double rate = ended.rate();
        remember(ended.route, rate, now);
        beforeCollapse.remove(ended.route);
        if (!ended.hasWon(deviations)) {
            budget.charge(ended.cause, ended.cost() + warmUpSeconds(routes.describe(home.route())));
            stay(home);
            return;
        }
        if (ended.isDecisive()) {
            deviations = MIN_DEVIATIONS;
            budget.reset();
        } else {
            deviations = Math.min(MAX_DEVIATIONS, deviations + 1);
            budget.charge(ended.cause, ended.cost());
        }
        stay(new Choice(ended.route, Choice.Reason.THROUGHPUT, now));
        usualRate = rate;
        routes.changed(ended.route, rate, ended.baseline);
    }
}
