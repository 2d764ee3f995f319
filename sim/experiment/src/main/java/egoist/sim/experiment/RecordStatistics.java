package egoist.sim.experiment;

import egoist.sim.history.HistoryWriter;
import egoist.sim.history.StoredHistory;
import egoist.sim.measure.Measured;
import egoist.sim.result.RecordNames;
import egoist.sim.scenario.RecordingPolicies;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Summarizes the custom measurements that a user's policy records during a simulation, for the result file
 * {@code measures.csv}. Each measurement is a number with a name. For each name, this class keeps a sum and a count,
 * each peer's latest value, and a time series of limited length. Its memory use therefore does not grow with the number
 * of recorded values. The summary is saved in the simulation's checkpoints.
 */
final class RecordStatistics {
    /** A longer run keeps every second sample, or every third, and so on. */
    private static final int MAX_SAMPLES = 500;

    private final int peers;
    private final long warmupMicros;
    private final long endMicros;
    private final long stepMicros;
    private final long[] addedMicros;
    private final TreeMap<String, Values> byName = new TreeMap<>();
    private long nextSampleMicros;

    /** Describes the latest values of the online peers. All statistics are NaN if none has a value. */
    private record Sample(long atMicros, double mean, double deviation, double least, double greatest) {
        static Sample of(long atMicros, double[] latest) {
            double[] values = Arrays.stream(latest).filter(Double::isFinite).toArray();
            double least = Arrays.stream(values).min().orElse(Double.NaN);
            double greatest = Arrays.stream(values).max().orElse(Double.NaN);
            // DoubleStream.sum rounds differently in some versions of Java.
            double mean = least == greatest ? least : Arrays.stream(values).reduce(0, Double::sum) / values.length;
            double squares = Arrays.stream(values)
                    .map(value -> (value - mean) * (value - mean))
                    .reduce(0, Double::sum);
            return new Sample(atMicros, mean, Math.sqrt(squares / values.length), least, greatest);
        }
    }

    private static final class Values {
        /** By peer; NaN if it has recorded nothing since it joined. */
        final double[] latest;

        final List<Sample> samples = new ArrayList<>();
        double sum;
        long count;

        Values(int peers) {
            latest = new double[peers];
            Arrays.fill(latest, Double.NaN);
        }
    }

    /** @param addedMicros the times of samples to keep beside the regular ones */
    RecordStatistics(int peers, StoredHistory.Timing timing, long... addedMicros) {
        this.peers = peers;
        this.warmupMicros = timing.warmupMicros();
        this.endMicros = timing.endMicros();
        this.stepMicros = stepMicros(timing);
        this.addedMicros = addedMicros;
    }

    private static long stepMicros(StoredHistory.Timing timing) {
        return timing.sampleMicros() * (1 + (timing.endMicros() - 1) / timing.sampleMicros() / MAX_SAMPLES);
    }

    /** Returns the times that a scenario asks about, but at which a simulation keeps no regular sample. */
    static long[] addedMicros(Scenario scenario, Simulation simulation) {
        if (!RecordingPolicies.withPrograms(scenario).contains(simulation.label())) {
            return new long[0];
        }
        StoredHistory.Timing timing = SimulationHistory.timing(scenario);
        return RecordingPolicies.asked(scenario)
                .flatMapToDouble(name -> RecordNames.time(name).stream())
                .mapToLong(seconds -> Math.round(seconds * 1e6))
                .filter(at ->
                        at < timing.endMicros() && at % timing.sampleMicros() == 0 && at % stepMicros(timing) != 0)
                .sorted()
                .distinct()
                .toArray();
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    void add(int peer, long atMicros, String name, double value) {
        sampleBefore(atMicros);
        Values values = byName.computeIfAbsent(name, absent -> new Values(peers));
        values.latest[peer] = value;
        if (atMicros >= warmupMicros) {
            values.sum += value;
            values.count++;
        }
    }

    void left(int peer, long atMicros) {
        sampleBefore(atMicros);
        byName.values().forEach(values -> values.latest[peer] = Double.NaN);
    }

    private void sampleBefore(long micros) {
        while (nextSampleMicros < micros) {
            long at = nextSampleMicros;
            byName.values().forEach(values -> values.samples.add(Sample.of(at, values.latest)));
            long regular = at == endMicros ? Long.MAX_VALUE : Math.min((at / stepMicros + 1) * stepMicros, endMicros);
            nextSampleMicros =
                    Arrays.stream(addedMicros).filter(added -> added > at).reduce(regular, Math::min);
        }
    }

    /** Takes the remaining samples, and returns the rows of {@code measures.csv}. */
    List<Measured> finish() {
        sampleBefore(Long.MAX_VALUE);
        List<Measured> rows = new ArrayList<>();
        byName.forEach((name, values) -> {
            rows.add(row(name, "", values.sum / values.count));
            rows.add(row(name + RecordNames.COUNT, "", (double) values.count));
            for (Sample sample : values.samples) {
                String at = HistoryWriter.seconds(sample.atMicros);
                rows.add(row(name, at, sample.mean));
                rows.add(row(name + RecordNames.DEVIATION, at, sample.deviation));
                rows.add(row(name + RecordNames.LEAST, at, sample.least));
                rows.add(row(name + RecordNames.GREATEST, at, sample.greatest));
            }
        });
        return rows;
    }

    /** A sum that has overflowed counts as missing. */
    private static Measured row(String name, String at, double value) {
        return new Measured(name, at, Double.isFinite(value) ? value : Double.NaN);
    }
}
