package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.stream.route.Choice;
import egoist.node.stream.route.Route;
import egoist.node.stream.tcp.ModelApp.Ending;
import egoist.node.stream.tcp.ModelApp.Observed;
import egoist.node.stream.tcp.ModelApp.Plan;
import egoist.node.stream.tcp.ModelApp.Start;
import egoist.node.stream.tcp.ModelNetwork.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the same random applications over a model of plain TCP and over a forwarded port, in virtual time. Everything
 * that they observe through the forwarded port must also be possible with plain TCP, and no connection may fail that
 * plain TCP would keep alive. Repeat one seed with {@code -Degoist.streams.seed=N}.
 */
@Tag("slow")
class PlainTcpDifferentialTest {
    private static final int STREAMS = 6;
    private static final int FAULTS = 8;
    private static final long PACKAGED_HEAP = 192 << 20;
    private static final Plan KEYSTROKES = Plan.sending(20).paced(1, 50, 0);
    /** The lengths of the applications' pauses. The longest exceeds every timeout of the connections between nodes. */
    private static final int[] PAUSE_SECONDS = {1, 1, 2, 3, 7, 18, 18, 25, 70, 345};

    enum Conditions {
        /** Relays are killed, leave gracefully and are excluded, and the client's node changes its address. */
        ALL_FAULTS,
        /** Without buffers for retransmission, streams must still survive outages and planned route changes. */
        NO_BUFFERS,
        /**
         * Without buffers for retransmission, a lost connection may reset a stream, but must not corrupt or silently
         * truncate it.
         */
        NO_BUFFERS_ALL_FAULTS,
        /** All faults happen while transfers try routes whose throughput keeps changing. */
        TRIALS,
        /** Trials and the other planned route changes need no buffers for retransmission. */
        TRIALS_NO_BUFFERS;

        boolean hasTrials() {
            return this == TRIALS || this == TRIALS_NO_BUFFERS;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aForwardIsNeverWorseThanPlainTcp(Conditions conditions) {
        Integer only = Integer.getInteger("egoist.streams.seed");
        compare(conditions, only == null ? 0 : only, only != null ? 1 : conditions.hasTrials() ? 8 : 12);
    }

    @Tag("live")
    @ParameterizedTest
    @EnumSource
    void withManySeeds(Conditions conditions) {
        compare(conditions, 100, Integer.getInteger("egoist.streams.seeds", Effort.cases(60, 1000)));
    }

    private static void compare(Conditions conditions, int firstSeed, int seeds) {
        int secondsOnTrial = 0;
        for (int seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                secondsOnTrial += compare(conditions, new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(conditions + ", seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertTrue(!conditions.hasTrials() || seeds == 1 || secondsOnTrial > 10 * seeds, "trials took place");
    }

    /** The only kind of route that works. Of each relayed kind there are two. */
    @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
    enum Topology {
        DIRECT(Route.DIRECT),
        ONE_RELAY(ModelNetwork.NEAR, ModelNetwork.FAR),
        SEVERAL_RELAYS(PathStreamsTest.UPPER, PathStreamsTest.LOWER);

        private final List<Route> routes;

        Topology(Route... routes) {
            this.routes = List.of(routes);
        }

        /** Creates a network whose circuits buffer more than a stream may keep. */
        ModelNetwork network(long heapBytes) {
            ModelNetwork network = new ModelNetwork(heapBytes);
            network.down.addAll(List.of(Route.DIRECT, ModelNetwork.NEAR, ModelNetwork.FAR));
            routes.forEach(network.down::remove);
            network.circuitBuffer = 1_000_000;
            if (this == SEVERAL_RELAYS) {
                PathStreamsTest.link(network, 10);
            }
            return network;
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyMixOfReadersGetsWhatPlainTcpDelivers(Topology topology) {
        Integer only = Integer.getInteger("egoist.streams.seed");
        int seeds = only != null ? 1 : Integer.getInteger("egoist.streams.seeds", Effort.cases(6, 200));
        for (int seed = only == null ? 0 : only, left = seeds; left > 0; seed++, left--) {
            try {
                compareMix(topology, new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(topology + ", seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void compareMix(Topology topology, Random random) {
        ModelNetwork network = topology.network(random.nextBoolean() ? ModelNetwork.NO_HEAP : 16 << 20);
        network.scheduler = new Random(random.nextLong());
        List<Trial> trials = new ArrayList<>();
        for (int i = 0; i < STREAMS; i++) {
            Plan client = reader(random, Start.AT_ONCE);
            Plan service = reader(random, random.nextInt(3) == 0 ? Start.AFTER_END : Start.AT_ONCE);
            trials.add(new Trial(client, service, network.plain(client, service), network.forward(client, service)));
        }
        for (int i = 0; i < FAULTS; i++) {
            Route route = topology.routes.get(random.nextInt(topology.routes.size()));
            double seconds = 1 + random.nextInt(20);
            Runnable death = () -> {
                network.kill(route);
                network.after(seconds, () -> network.dead.remove(route));
            };
            boolean dies = !route.isDirect() && random.nextBoolean();
            network.after(
                    10 + 60 * random.nextDouble(), dies ? death : temporarily(network, network.down, route, seconds));
        }
        awaitAndCheck(network, trials, false);
    }

    /** Returns an application that half-closes after its data, and reads fast, slowly or with a long pause. */
    private static Plan reader(Random random, Start start) {
        Plan fast = new Plan(start, random.nextInt(3) == 0 ? 100 : 1_500_000, Ending.END, Map.of(), Map.of());
        return switch (random.nextInt(3)) {
            case 0 -> fast;
            case 1 -> fast.paced(40_000, 0, 400);
            default -> fast.pausingReads(random.nextInt(10), 30 + random.nextInt(60));
        };
    }

    @ParameterizedTest
    @EnumSource
    void pausedDownloadsHoldUpOnlyThemselves(Topology topology) {
        ModelNetwork network = topology.network(PACKAGED_HEAP);
        network.relays.retainAll(topology.routes.subList(0, 1)); // so that all streams share one route
        double download = seconds(network, Plan.sending(10), Plan.sending(8_000_000));
        double typing = seconds(network, KEYSTROKES, KEYSTROKES);
        List<Pair> paused = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            paused.add(network.forward(Plan.sending(10).pausingReads(5, 150), Plan.sending(2_500_000)));
            network.run(0.5);
        }
        network.run(5);
        double beside = seconds(network, Plan.sending(10), Plan.sending(8_000_000));
        assertTrue(beside < 2 * download, "a download took " + beside + " s instead of " + download + " s");
        beside = seconds(network, KEYSTROKES, KEYSTROKES);
        assertTrue(beside < 2 * typing, "keystrokes took " + beside + " s instead of " + typing + " s");
        if (topology != Topology.DIRECT) {
            network.relays.add(ModelNetwork.FAR);
            network.kill(paused.get(0).atEntry.stream.route());
        }
        network.await("the paused downloads", 300, () -> paused.stream().allMatch(Pair::isDone));
        paused.forEach(pair -> assertEquals(new Observed(2_500_000, Ending.END), pair.client.observed()));
    }

    /** Returns how long a stream takes once a first one has found the route. */
    private static double seconds(ModelNetwork network, Plan client, Plan service) {
        network.await("a route", 60, network.forward(Plan.sending(1), Plan.sending(1))::isDone);
        long began = network.now;
        network.await("the end of a stream", 90, network.forward(client, service)::isDone);
        return (network.now - began) / 1e9;
    }

    /** The acknowledgements of one direction wait behind the data of the other, which nobody reads. */
    @ParameterizedTest
    @EnumSource
    void anApplicationThatDoesNotReadStillSends(Topology topology) {
        Plan reading = Plan.sending(3_000_000);
        Plan deaf = reading.pausingReads(0, 100);
        ModelNetwork network = topology.network(4 << 20);
        Pair upload = network.forward(deaf, reading);
        Pair download = network.forward(reading, deaf);
        Observed whole = new Observed(3_000_000, Ending.END);
        network.await("the upload", 60, () -> upload.service.observed().equals(whole));
        network.await("the download", 30, () -> download.client.observed().equals(whole));
    }

    private record Trial(Plan client, Plan service, Pair plain, Pair forwarded) {}

    /** Returns the number of seconds in which a route was on trial. */
    private static int compare(Conditions conditions, Random random) {
        boolean buffers = Set.of(Conditions.ALL_FAULTS, Conditions.TRIALS).contains(conditions);
        ModelNetwork network = new ModelNetwork(buffers ? ModelNetwork.AMPLE_HEAP : ModelNetwork.NO_HEAP);
        network.scheduler = new Random(random.nextLong());
        network.connectSeconds = random.nextInt(4) == 0 ? random.nextInt(4) : 0;
        List<Trial> trials = new ArrayList<>();
        int[] secondsOnTrial = {0};
        if (conditions.hasTrials()) {
            varyRates(network, random, secondsOnTrial);
        }
        double at = 0;
        for (int i = 0; i < STREAMS; i++) {
            Plan[] plans = plans(random);
            network.after(
                    at,
                    () -> trials.add(new Trial(
                            plans[0],
                            plans[1],
                            network.plain(plans[0], plans[1]),
                            network.forward(plans[0], plans[1]))));
            // Faults are placed near the starts of streams, where data are in flight and circuits are being chosen.
            for (int fault = random.nextInt(2 * FAULTS / STREAMS + 1); fault > 0; fault--) {
                network.after(
                        at + (conditions.hasTrials() ? 30 : 6) * random.nextDouble() * random.nextDouble(),
                        fault(network, conditions, random));
            }
            at += random.nextBoolean() ? 2 * random.nextDouble() : 18;
        }
        awaitAndCheck(network, trials, conditions == Conditions.NO_BUFFERS_ALL_FAULTS);
        return secondsOnTrial[0];
    }

    private static void awaitAndCheck(ModelNetwork network, List<Trial> trials, boolean mayBeLost) {
        network.await(
                "the end of all applications",
                3000,
                () -> trials.size() == STREAMS
                        && trials.stream().allMatch(trial -> trial.plain.isDone() && trial.forwarded.isDone()));
        trials.forEach(trial -> check(trial, mayBeLost));
        network.await(
                "the release of all streams",
                1000,
                () -> trials.stream()
                        .map(Trial::forwarded)
                        .allMatch(pair ->
                                pair.atEntry.outcome != null && (pair.atExit == null || pair.atExit.outcome != null)));
        assertEquals(0, network.entry.memory.replayBytes + network.exit.memory.replayBytes, "leaked buffers");
    }

    /** Makes every route slow enough to limit the larger transfers, and changes each rate now and then. */
    private static void varyRates(ModelNetwork network, Random random, int[] secondsOnTrial) {
        for (Route route : List.of(Route.DIRECT, ModelNetwork.NEAR, ModelNetwork.FAR)) {
            for (Map<Route, Integer> rates : List.of(network.downRates, network.upRates)) {
                if (!rates.containsKey(route) || random.nextInt(15) == 0) {
                    rates.put(route, 10_000 << random.nextInt(5));
                }
            }
        }
        boolean onTrial = network.entries.ranking().report(network.now).values().stream()
                .flatMap(report -> report.choices().values().stream())
                .anyMatch(choice -> choice.reason() == Choice.Reason.TRIAL);
        secondsOnTrial[0] += onTrial ? 1 : 0;
        network.after(1, () -> varyRates(network, random, secondsOnTrial));
    }

    private static void check(Trial trial, boolean mayBeLost) {
        if (mayBeLost
                && (trial.forwarded.atEntry.outcome == Outcome.LOST
                        || trial.forwarded.atExit.outcome == Outcome.LOST)) {
            checkNotTruncated(trial.forwarded.client.observed(), trial.service, trial);
            checkNotTruncated(trial.forwarded.service.observed(), trial.client, trial);
            return;
        }
        check(trial.plain.client.observed(), trial.forwarded.client.observed(), trial.client, trial.service, trial);
        check(trial.plain.service.observed(), trial.forwarded.service.observed(), trial.service, trial.client, trial);
    }

    private static void check(Observed plain, Observed forwarded, Plan own, Plan other, Trial trial) {
        boolean shortAnswer = other.start() == Start.AFTER_FIRST_DATA;
        if (shortAnswer || (own.ending() == Ending.END && other.ending() == Ending.END)) {
            assertEquals(plain, forwarded, trial::toString);
        } else if (own.ending() == Ending.END) {
            // How many bytes precede a reset depends on the sizes of buffers, in plain TCP too.
            assertEquals(plain.ending(), forwarded.ending(), trial::toString);
        }
    }

    private static void checkNotTruncated(Observed observed, Plan sender, Trial trial) {
        boolean whole = observed.bytes() == sender.bytes() && sender.ending() == Ending.END;
        assertTrue(whole || observed.ending() != Ending.END, () -> "a clean end after missing data: " + trial);
    }

    /**
     * Returns random behaviours for a client and its service: how much each writes, when it pauses, and how it ends.
     */
    private static Plan[] plans(Random random) {
        Plan client = plan(random, Start.AT_ONCE, Ending.END);
        return switch (random.nextInt(8)) {
            case 0 -> // the service rejects an upload with a short answer and a reset
                new Plan[] {
                    Plan.sending(5_000_000), new Plan(Start.AFTER_FIRST_DATA, 300, Ending.RESET, Map.of(), Map.of())
                };
            case 1 -> new Plan[] {client, plan(random, Start.AT_ONCE, Ending.RESET)};
            case 2 -> // the abort follows a pause, so that the service is connected by then
                new Plan[] {
                    new Plan(Start.AFTER_END, size(random), Ending.RESET, pauses(random), pauses(random)), client
                };
            case 3, 4 -> new Plan[] {client, plan(random, Start.AFTER_END, Ending.END)};
            default -> new Plan[] {client, plan(random, Start.AT_ONCE, Ending.END)};
        };
    }

    private static Plan plan(Random random, Start start, Ending ending) {
        return new Plan(start, size(random), ending, pauses(random), pauses(random));
    }

    private static int size(Random random) {
        return random.nextInt(new int[] {1, 1000, 200_000, 1_500_000}[random.nextInt(4)]);
    }

    private static Map<Integer, Integer> pauses(Random random) {
        Map<Integer, Integer> pauses = new HashMap<>();
        for (int count = random.nextInt(3); count > 0; count--) {
            pauses.put(
                    random.nextInt(random.nextBoolean() ? 2 : 20), PAUSE_SECONDS[random.nextInt(PAUSE_SECONDS.length)]);
        }
        return pauses;
    }

    private static Runnable fault(ModelNetwork network, Conditions conditions, Random random) {
        Route relay = random.nextInt(3) == 0 ? ModelNetwork.FAR : ModelNetwork.NEAR;
        double seconds = new double[] {0.3, 2, 10, 20, 40}[random.nextInt(5)];
        boolean planned = conditions == Conditions.NO_BUFFERS || conditions == Conditions.TRIALS_NO_BUFFERS;
        return switch (random.nextInt(planned ? 4 : 8)) {
            case 0 ->
                () -> {
                    network.outage = true;
                    network.after(seconds, () -> network.outage = false);
                };
            case 1 -> temporarily(network, network.leaving, relay, seconds);
            case 2 -> // the operator of one end excludes the relay
                temporarily(
                        network,
                        (random.nextBoolean() ? network.entry : network.exit).excluded,
                        relay.relay(),
                        seconds);
            case 3 -> temporarily(network, network.down, random.nextBoolean() ? relay : Route.DIRECT, seconds);
            case 4 -> network::changeAddress;
            default ->
                () -> {
                    network.kill(relay);
                    network.after(seconds, () -> network.dead.remove(relay));
                };
        };
    }

    private static <T> Runnable temporarily(ModelNetwork network, Set<T> set, T element, double seconds) {
        return () -> {
            set.add(element);
            network.after(seconds, () -> set.remove(element));
        };
    }
}
