package egoist.sim.experiment.estimate;

import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.changes.BestChanges;
import egoist.sim.experiment.EarlyEpochs;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.game.GameProgress;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.scenario.ChangePolicies;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import egoist.sim.sweep.Point;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An estimate of how long a list of simulations will take on one CPU core, so that the user can be told how long to
 * wait. It starts from a rough formula for each simulation. If a simulation with the same settings and another random
 * seed has already finished, the formula is scaled to match that measured time. Otherwise it is calibrated with all
 * simulations that have finished.
 *
 * @param seconds the total time on one core
 * @param known the number of finished simulations on which the estimate is based; 0 for the formula alone
 * @param cores the greatest number of cores that the simulations can keep busy, at least 1
 */
public record TimeEstimate(double seconds, int known, long cores) {

    /** An epoch of best response with few links takes this time, multiplied by the peers to {@link #SEARCH_POWER}. */
    private static final double SEARCH_SECONDS = 0.2e-6;

    private static final double SEARCH_POWER = 2.3;

    /** Among this many peers, the first epoch from random links takes one later epoch longer than the others. */
    private static final double FIRST_EPOCH_PEERS = 150;

    /** The further time of a first epoch of joins, as a share of that from random links. */
    private static final double JOINS_SHARE = 0.5;

    /** The time of a decision on a sample of the peers, as a share of that on all of them. */
    static final double SAMPLED_SHARE = 0.4;

    /** The further time of the first epoch of sampled decisions, in later epochs. It does not grow with the peers. */
    private static final double SAMPLED_FIRST_EPOCHS = 14;

    /** The time of an epoch for each pair of peers, if decisions search no paths. */
    private static final double PAIR_SECONDS = 25e-9;

    /** The time in which the first seed of a game with landmarks logs its rewirings, in later epochs. */
    private static final double LOGGING_EPOCHS = 40;

    /**
     * The number of epochs in which the further work of an unsettled overlay falls by a factor of e. In mode
     * {@code protocol}, that work starts at the level of a settled epoch.
     */
    private static final double SETTLING_EPOCHS = 4;

    /** The further time for each pair of peers and each link whose deliveries are scored. */
    private static final double SCORED_LINK_SECONDS = 100e-9;

    /** The time of the messages of one simulated second with full views, for each peer and each link of the overlay. */
    private static final double FLOOD_SECONDS = 7e-9;

    /** The time in which two peers with full views learn of each other and exchange their first messages. */
    private static final double JOIN_PAIR_SECONDS = 3e-6;

    /** How long those messages last after the last join. */
    private static final double JOIN_MICROS = 1.5e6;

    private record Treatment(Point point, int peers, String metric, int degree, int policy) {
        static Treatment of(Simulation simulation) {
            return new Treatment(
                    simulation.point(),
                    simulation.peers(),
                    simulation.metric(),
                    simulation.degree(),
                    simulation.policy());
        }
    }

    /** The measured and the modelled seconds of some simulations. */
    private record Sum(double measured, double modelled) {
        Sum plus(Sum other) {
            return new Sum(measured + other.measured, modelled + other.modelled);
        }
    }

    /**
     * Estimates the time of the given simulations.
     *
     * @param finished the run times in seconds of finished simulations of the same grid
     */
    public static TimeEstimate of(Grid grid, List<Simulation> simulations, Map<Simulation, Double> finished) {
        // The first seed is slower, because it also logs its rewirings. It counts only until another is known.
        Map<Treatment, Sum> firstSeed = new HashMap<>();
        Map<Treatment, Sum> laterSeeds = new HashMap<>();
        Sum all = new Sum(0, 0);
        for (Map.Entry<Simulation, Double> entry : finished.entrySet()) {
            Simulation simulation = entry.getKey();
            Sum own = new Sum(entry.getValue(), model(grid, simulation));
            (simulation.seed() == 0 ? firstSeed : laterSeeds).merge(Treatment.of(simulation), own, Sum::plus);
            all = grid.scenario(simulation).mode() == Mode.LIVE ? all : all.plus(own);
        }
        double seconds = 0;
        for (Simulation simulation : simulations) {
            Sum same = laterSeeds.getOrDefault(Treatment.of(simulation), firstSeed.get(Treatment.of(simulation)));
            double own = model(grid, simulation);
            if (same != null) {
                seconds += own / same.modelled * same.measured;
            } else if (grid.scenario(simulation).mode() == Mode.LIVE) {
                seconds += grid.scenario(simulation).timing().durationMicros() / 1e6;
            } else {
                // A short simulation spends most of its time on starting, and so says little about a long one.
                seconds += own * (all.measured + own) / (all.modelled + own);
            }
        }
        return new TimeEstimate(
                seconds, finished.size(), simulations.isEmpty() ? Long.MAX_VALUE : usableCores(grid, simulations));
    }

    /**
     * Returns the number of cores that the simulations can keep busy. A simulation has not been measured on more than
     * two.
     */
    private static long usableCores(Grid grid, List<Simulation> simulations) {
        return simulations.stream()
                .mapToLong(simulation -> grid.scenario(simulation).partialViews()
                                || grid.hasScript(simulation)
                                || decidesOnOneThread(grid, simulation)
                        ? 1
                        : 2)
                .sum();
    }

    private static boolean decidesOnOneThread(Grid grid, Simulation simulation) {
        LargeGameModel large = LargeGameModel.ofTime(grid, simulation);
        return large != null && !large.sharesWork();
    }

    /** Returns the share of a simulation's estimated time that its published messages take. */
    public static double messageShare(Grid grid, Simulation simulation) {
        return MessageModel.seconds(grid, simulation) / model(grid, simulation);
    }

    /** Returns the share of a game's estimated time that follows the last turn: its final measurements and its messages. */
    public static double shareAfterTurns(Grid grid, Simulation simulation) {
        LargeGameModel large = LargeGameModel.ofTime(grid, simulation);
        return messageShare(grid, simulation) + (large == null ? 0 : large.finalSeconds() / model(grid, simulation));
    }

    /** Returns the share of a simulation's work that is done at a simulated time. */
    public static double shareUntil(Grid grid, Simulation simulation, long micros) {
        long duration = grid.scenario(simulation).timing().durationMicros();
        return simulationSeconds(grid, simulation, micros) / simulationSeconds(grid, simulation, duration);
    }

    /** Returns roughly the share of a simulation's work that its start takes, up to the end of its first epoch. */
    public static double startShare(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        if (scenario.simulated()) {
            return shareUntil(
                    grid,
                    simulation,
                    (long) joinMicros(scenario) + scenario.protocol().micros("epoch"));
        }
        return gameWork(grid, simulation, 1) / gameWork(grid, simulation, epochs(grid, simulation));
    }

    /** Returns the number of epochs that a game is expected to play. Best response rarely comes to rest. */
    public static int epochs(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        boolean explores = PolicyHints.of(
                        scenario.policies().get(simulation.policy()).made())
                .explores();
        boolean restless = explores || knowledge(grid, simulation) == Knowledge.LINK_STATE;
        return Math.min(
                restless ? Integer.MAX_VALUE : GameProgress.EVEN_EPOCHS_TO_REST,
                explores ? scenario.game().epochs() : scenario.game().fewestEpochs());
    }

    /** Returns the duration of a game's first epoch, in later epochs. A peer with random links or none searches long. */
    static double firstEpoch(Grid grid, Simulation simulation) {
        boolean random = grid.scenario(simulation).setting("game.start").equals("random");
        return 1 + (random ? 1 : grows(grid, simulation) ? JOINS_SHARE : 0) * firstSearches(grid, simulation);
    }

    /** Returns the further time of the first decisions from random links, in later epochs. */
    private static double firstSearches(Grid grid, Simulation simulation) {
        if (knowledge(grid, simulation) != Knowledge.LINK_STATE) {
            return 0;
        }
        return samples(grid, simulation) ? SAMPLED_FIRST_EPOCHS : simulation.peers() / FIRST_EPOCH_PEERS;
    }

    /** Returns the duration of a small game's first epochs together, in later epochs. */
    public static double gameWork(Grid grid, Simulation simulation, double epochs) {
        boolean logsCosts =
                simulation.seed() == 0 && !EarlyEpochs.areEstimated(grid.scenario(simulation), simulation.peers());
        double logging = logsCosts && knowledge(grid, simulation) == Knowledge.LANDMARKS
                ? LOGGING_EPOCHS * (1 - StrictMath.exp(-epochs / SETTLING_EPOCHS))
                : 0;
        return epochs + Math.min(1, epochs) * (firstEpoch(grid, simulation) - 1) + logging;
    }

    /** Returns whether the peers of a game join one by one, and each searches from all earlier ones. */
    public static boolean grows(Grid grid, Simulation simulation) {
        return knowledge(grid, simulation) == Knowledge.LINK_STATE
                && !samples(grid, simulation)
                && grid.scenario(simulation).game().growByJoins();
    }

    private static Knowledge knowledge(Grid grid, Simulation simulation) {
        Scenario.Chosen<WiringPolicy> policy =
                grid.scenario(simulation).policies().get(simulation.policy());
        return PolicyProfile.orOwn(policy.name()).knows(policy.selection().values());
    }

    private static boolean samples(Grid grid, Simulation simulation) {
        return PolicyProfile.of(grid.scenario(simulation)
                        .policies()
                        .get(simulation.policy())
                        .name())
                .filter(profile -> profile.decision() == PolicyProfile.Decision.SAMPLED)
                .isPresent();
    }

    /** Returns the time of the decisions in a later epoch. Groups may have any policy, so they count as slow. */
    private static double epochSeconds(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        Knowledge knows = knowledge(grid, simulation);
        // With a full view, each peer searches the paths to the landmarks itself.
        boolean searchesLandmarks = knows == Knowledge.LANDMARKS && scenario.simulated();
        if (knows == Knowledge.LINK_STATE
                || searchesLandmarks
                || !scenario.groups().policies().isEmpty()) {
            // Beyond 1,000 peers, the time of sampled decisions grows only with the square.
            double sampled = SAMPLED_SHARE * StrictMath.pow(Math.min(1, 1e3 / simulation.peers()), SEARCH_POWER - 2);
            double share = samples(grid, simulation) && !searchesLandmarks ? sampled : 1;
            double links = LargeGameModel.searchFactor(grid.links(simulation));
            return share * links * SEARCH_SECONDS * StrictMath.pow(simulation.peers(), SEARCH_POWER);
        }
        boolean scores = knows == Knowledge.DELIVERIES || knows == Knowledge.DELIVERIES_AND_OWN_COSTS;
        return (PAIR_SECONDS + (scores ? SCORED_LINK_SECONDS * grid.links(simulation) : 0))
                * simulation.peers()
                * simulation.peers();
    }

    private static double joinMicros(Scenario scenario) {
        return scenario.timing().joinOverMicros() + JOIN_MICROS;
    }

    /** Returns the time that a simulation in mode {@code protocol} takes up to a simulated time. */
    private static double simulationSeconds(Grid grid, Simulation simulation, long micros) {
        Scenario scenario = grid.scenario(simulation);
        double duration = scenario.timing().durationMicros();
        double published = micros / duration * MessageModel.seconds(grid, simulation);
        long epochMicros = scenario.protocol().micros("epoch");
        double epochs = epochMicros == 0 ? 0 : (double) micros / epochMicros;
        double settling = SETTLING_EPOCHS * (1 - StrictMath.exp(-epochs / SETTLING_EPOCHS));
        double workMicros = micros + settling * epochMicros;
        if (scenario.partialViews()) {
            return workMicros / duration * new PartialViewModel(grid, simulation).seconds() + published;
        }
        // A speed-up shortens the periods with the duration, so it saves no work.
        double unshortened = scenario.speedUp().factor() * workMicros / 1e6;
        double messages =
                FLOOD_SECONDS * unshortened * simulation.peers() * simulation.peers() * grid.links(simulation);
        double decisions =
                (Math.min(1, epochs) * firstSearches(grid, simulation) + epochs) * epochSeconds(grid, simulation);
        double joined = simulation.peers() * Math.min(1, micros / joinMicros(scenario));
        return JOIN_PAIR_SECONDS * joined * joined + messages + decisions + published;
    }

    private static double model(Grid grid, Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        if (scenario.simulated()) {
            return simulationSeconds(grid, simulation, scenario.timing().durationMicros());
        }
        Optional<BestChanges> planner =
                ChangePolicies.planner(scenario.policies().get(simulation.policy()));
        if (planner.isPresent()) {
            return planner.get().seconds(simulation.peers()) + MessageModel.seconds(grid, simulation);
        }
        LargeGameModel large = LargeGameModel.ofTime(grid, simulation);
        if (large != null) {
            return large.seconds() + MessageModel.seconds(grid, simulation);
        }
        return gameWork(grid, simulation, epochs(grid, simulation)) * epochSeconds(grid, simulation)
                + MessageModel.seconds(grid, simulation);
    }
}
