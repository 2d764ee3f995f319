package egoist.sim.live.hosts;

import egoist.sim.engine.ObservedPeers;
import egoist.sim.live.socket.HostOutcome;
import egoist.sim.live.socket.HostReport;
import egoist.sim.live.socket.HostSimulation;
import egoist.sim.live.socket.SocketSimulation;
import egoist.sim.live.timing.Moment;
import egoist.sim.live.timing.SimulationClock;
import egoist.sim.live.wire.RunKey;
import egoist.sim.measure.Measured;
import egoist.sim.network.HostDelays;
import egoist.sim.realtime.DistortedHosts;
import egoist.sim.realtime.Distortion;
import egoist.sim.realtime.Hosts;
import egoist.sim.realtime.LiveDriver;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.realtime.LostHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates simulations whose peers run in real time on several machines, and communicate over real sockets. This
 * class runs on the first machine in the user's list of hosts. It starts each simulation on all machines at the same
 * instant, and computes the results from their reports. Only one thread at a time may call it.
 */
final class FirstHost implements Hosts.First {
    /** The time allowed for the start command to reach every host. */
    private static final long START_NANOS = 1_000_000_000;

    private final ListedAddresses addresses;
    private final int peers;
    private final RunKey key;
    private final List<Connection> others;
    private @Nullable LostHostException lost;

    FirstHost(ListedAddresses addresses, int peers, RunKey key, List<Connection> others) {
        this.addresses = addresses;
        this.peers = peers;
        this.key = key;
        this.others = others;
    }

    @Override
    public HostDelays measure() {
        byte[] nonce = RunKey.nonce();
        others.forEach(other -> other.send(Frame.Kind.PROBE, out -> out.bytes(nonce)));
        List<int[]> roundTrips = new ArrayList<>();
        try (Probe probe = new Probe(addresses, peers, key.derive("probe", nonce))) {
            others.forEach(other -> other.take(Frame.Kind.READY));
            others.forEach(other -> other.send(Frame.Kind.START));
            roundTrips.add(probe.run());
            others.forEach(other -> roundTrips.add(other.take(Frame.Kind.DELAYS).integers(0, Integer.MAX_VALUE)));
        }
        int[][] micros = new int[addresses.hosts()][addresses.hosts()];
        for (int from = 0; from < micros.length; from++) {
            for (int to = 0; to < micros.length; to++) {
                micros[from][to] = Math.min(roundTrips.get(from)[to], roundTrips.get(to)[from]) / 2;
            }
        }
        return new HostDelays(micros);
    }

    @Override
    public void agree(HostDelays delays) {
        addresses.setDelays(delays);
        others.forEach(other -> other.send(Frame.Kind.DELAYS, out -> out.text(delays.text())));
    }

    @Override
    public @Nullable ObservedPeers run(SimulationName name, LiveSimulation simulation, LiveDriver.Watcher watcher) {
        byte[] nonce = RunKey.nonce();
        others.forEach(other -> other.send(
                Frame.Kind.SIMULATION,
                out -> out.text(name.condition())
                        .number(name.seed())
                        .number(name.honest() ? 1 : 0)
                        .bytes(nonce)));
        HostSimulation own = null;
        try {
            own = new HostSimulation(simulation, addresses, key.derive("cell", nonce));
            others.forEach(other -> awaitReady(other, nonce));
            return follow(own, simulation, watcher);
        } catch (LostHostException e) {
            lost = e;
            throw new LostHostException(e.getMessage()
                    + "; finished simulations are kept, and the same command on all hosts resumes the run");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } finally {
            // The next simulation follows this frame on each connection, so nobody has to wait for a confirmation.
            others.forEach(other -> other.send(Frame.Kind.STOP));
            // Closing ends the heartbeats and may take seconds, which hosts that still run would take for a network
            // failure.
            if (own != null) {
                own.close();
            }
        }
    }

    /** Skips what a failed simulation has left on the connection. */
    private static void awaitReady(Connection other, byte[] nonce) {
        Frame frame = other.take();
        while (frame.kind() != Frame.Kind.SIMULATION
                || !Arrays.equals(frame.fields().bytes(), nonce)) {
            frame = other.take();
        }
        other.take(Frame.Kind.READY);
    }

    private @Nullable Moment follow(HostSimulation own, LiveSimulation simulation, LiveDriver.Watcher watcher)
            throws InterruptedException {
        List<ClockOffset> before = clocks();
        long start = System.nanoTime() + START_NANOS;
        List<HostReport.Source> hosts = new ArrayList<>(List.of(own));
        for (int i = 0; i < others.size(); i++) {
            Connection other = others.get(i);
            long there = start + before.get(i).nanos();
            other.send(Frame.Kind.START, out -> out.number(there));
            hosts.add(() -> {
                own.throwFailure();
                Frame frame = other.poll();
                return frame == null ? null : HostReport.read(other.fields(frame, Frame.Kind.REPORT));
            });
        }
        own.startAt(start);
        long duration = simulation.scenario().timing().durationMicros();
        return SocketSimulation.follow(
                simulation, hosts, watcher, outcomes -> distortion(outcomes, before, start, duration));
    }

    /** Reads the clocks again, and returns their errors and the hosts' timing errors. */
    private List<Measured> distortion(
            List<HostOutcome> outcomes, List<ClockOffset> before, long startNanos, long durationMicros) {
        List<ClockOffset> after = clocks();
        List<DoubleUnaryOperator> drifts = new ArrayList<>(List.of(micros -> 0));
        long errorNanos = 0;
        for (int i = 0; i < others.size(); i++) {
            ClockOffset offset = before.get(i);
            double rate = offset.driftRateUntil(after.get(i), 1000 * addresses.realDelayMicros(0, i + 1));
            double readMicros = (offset.atNanos() - startNanos) / 1e3;
            drifts.add(micros -> rate * (micros - readMicros));
            errorNanos = Math.max(errorNanos, offset.errorNanosUntil(after.get(i)));
        }
        List<List<Measured>> ofEach =
                outcomes.stream().map(outcome -> outcome.measures(drifts)).toList();
        DoubleSummaryStatistics gained = drifts.stream()
                .mapToDouble(drift -> drift.applyAsDouble((double) durationMicros))
                .summaryStatistics();
        List<Measured> measures = new ArrayList<>(DistortedHosts.measures(addresses.listed(), ofEach));
        measures.add(new Measured("clock-error-ms", "max", errorNanos / 1e6));
        measures.add(new Measured(Distortion.DRIFT, "max", (gained.getMax() - gained.getMin()) / 1e3));
        return measures;
    }

    /** Reads the clocks of all hosts at once, because each takes several round trips. */
    private List<ClockOffset> clocks() {
        Executor threads =
                action -> SimulationClock.daemon(action, "egoist host clock").start();
        List<CompletableFuture<ClockOffset>> readings = others.stream()
                .map(other -> CompletableFuture.supplyAsync(
                        () -> ClockOffset.measure(System::nanoTime, () -> time(other)), threads))
                .toList();
        try {
            CompletableFuture.allOf(readings.toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return readings.stream().map(CompletableFuture::join).toList();
    }

    private static long time(Connection other) {
        other.send(Frame.Kind.TIME);
        return other.take(Frame.Kind.TIME).number();
    }

    @Override
    public void end(String failure) {
        String reason = lost == null ? failure : String.valueOf(lost.getMessage());
        others.forEach(other -> other.end(reason));
        others.forEach(Connection::close);
    }
}
