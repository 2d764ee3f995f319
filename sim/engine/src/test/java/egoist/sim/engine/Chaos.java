package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A random run: a number of peers and a list of disruptions (faults, joins and departures) between 30 and 90 seconds.
 * The seed determines everything else, so removing a disruption leaves the rest of the scenario unchanged.
 */
record Chaos(long seed, int peers, List<Disruption> disruptions) {
    /** The time by which all disruptions have ended. */
    static final long CALM_MICROS = 90 * SECOND;

    private static final long FROM_MICROS = 30 * SECOND;

    /** A fault or a churn event. */
    sealed interface Disruption {
        record FaultDisruption(Fault fault) implements Disruption {}

        record ChurnDisruption(ChurnEvent event) implements Disruption {}
    }

    static Chaos of(long seed, int fewest, int most) {
        SplittableRandom random = new SplittableRandom(seed);
        int peers = random.nextInt(fewest, most + 1);
        List<Disruption> disruptions = new ArrayList<>();
        int faults = random.nextInt(5);
        for (int i = 0; i < faults; i++) {
            disruptions.add(new Disruption.FaultDisruption(fault(random, peers)));
        }
        int departures = random.nextInt(1 + peers / 4);
        for (int i = 0; i < departures; i++) {
            int peer = random.nextInt(peers);
            long at = random.nextLong(FROM_MICROS, CALM_MICROS);
            boolean crash = random.nextBoolean();
            disruptions.add(new Disruption.ChurnDisruption(
                    new ChurnEvent(at, peer, crash ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.LEAVE)));
            if (random.nextBoolean()) {
                long back = random.nextLong(at, CALM_MICROS);
                disruptions.add(new Disruption.ChurnDisruption(new ChurnEvent(back, peer, ChurnEvent.Kind.JOIN)));
            }
        }
        return new Chaos(seed, peers, disruptions);
    }

    static Fault fault(SplittableRandom random, int peers) {
        List<String> names = FaultModels.registry().names().stream()
                // Another name would change the cases of the seeds that once found bugs.
                .filter(name -> !name.equals("none") && !name.equals("crash"))
                .toList();
        String name = names.get(random.nextInt(names.size()));
        long from = random.nextLong(FROM_MICROS, CALM_MICROS);
        long until = random.nextLong(from, CALM_MICROS);
        Map<String, Object> values = new HashMap<>();
        values.put("from", from + "us");
        values.put("until", until + "us");
        values.put("peers", someOf(random, peers));
        switch (name) {
            case "loss" -> values.put("probability", random.nextDouble());
            case "reorder", "duplicate" -> {
                values.put("probability", random.nextDouble());
                values.put("by", random.nextLong(1, SECOND) + "us");
            }
            case "cut" -> values.put("to", someOf(random, peers));
            case "slow" -> values.put("by", random.nextLong(1, SECOND) + "us");
            case "drift" -> values.put("ppm", random.nextInt(-500, 501));
            default -> {}
        }
        return FaultModels.registry().get(name).create(values);
    }

    private static String someOf(SplittableRandom random, int peers) {
        switch (random.nextInt(3)) {
            case 0:
                return String.valueOf(random.nextInt(peers));
            case 1:
                int first = random.nextInt(peers);
                return first + "-" + random.nextInt(first, peers);
            default:
                return random.nextInt(5, 96) + "%/" + random.nextInt(100);
        }
    }

    /** Returns this run with two further faults, which crash some of the busiest peers and some others. */
    Chaos withCrashes() {
        SplittableRandom random = new SplittableRandom(~seed);
        List<Disruption> more = new ArrayList<>(disruptions);
        for (String victims : List.of("busiest " + random.nextInt(5, 50) + "%", someOf(random, peers))) {
            long from = random.nextLong(FROM_MICROS, CALM_MICROS);
            Map<String, String> values =
                    Map.of("peers", victims, "from", from + "us", "until", random.nextLong(from, CALM_MICROS) + "us");
            more.add(new Disruption.FaultDisruption(
                    FaultModels.registry().get("crash").create(values)));
        }
        return with(more);
    }

    Chaos with(List<Disruption> fewer) {
        return new Chaos(seed, peers, fewer);
    }

    Simulator simulator() {
        return simulator(true);
    }

    /**
     * Creates the simulator for this run.
     *
     * @param quick whether to use the fast path, which skips events that change nothing
     */
    Simulator simulator(boolean quick) {
        List<Fault> faults = new ArrayList<>();
        List<ChurnEvent> churn = new ArrayList<>();
        for (Disruption disruption : disruptions) {
            if (disruption instanceof Disruption.FaultDisruption faulty) {
                faults.add(faulty.fault());
            } else if (disruption instanceof Disruption.ChurnDisruption churny) {
                churn.add(churny.event());
            }
        }
        churn.sort((a, b) -> Long.compare(a.atMicros(), b.atMicros()));
        churn.removeIf(event -> event.kind() == ChurnEvent.Kind.JOIN
                && churn.stream()
                        .noneMatch(other -> other.peer() == event.peer() && other.atMicros() < event.atMicros()));
        SimulatorOptions options = SimulatorOptions.DEFAULT
                .withJoinOver(5 * SECOND)
                .withDecision(150_000)
                .withFaults(faults)
                .withChurn(churn)
                .withQuick(quick);
        return Simulations.simulator(new Plane(peers, seed), seed, options);
    }

    /** Describes the run, with one line per disruption. */
    String describe() {
        StringBuilder text = new StringBuilder("seed " + seed + ", " + peers + " peers");
        for (Disruption disruption : disruptions) {
            text.append("\n  ").append(disruption);
        }
        return text.toString();
    }
}
