package egoist.sim.live.socket.internal;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.live.wire.internal.RunKey;
import egoist.sim.network.internal.HostDelays;
import egoist.sim.realtime.internal.Hosts;
import egoist.sim.realtime.internal.LiveCell;
import egoist.sim.scenario.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class HostCellTest {
    private static final String SCENARIO =
            "{mode: live, protocol: {view: partial}, peers: 6, k: 2, seeds: 1, policies: k-random, duration: 20s, warmup: 10s, sample: 5s}";

    /** Starts a cell's clock a minute in the past, which is like a stall that long. */
    private static final class LateHost implements Hosts.Further {
        @Override
        public void run(LiveCell cell) {
            try (HostCell host = new HostCell(cell, new LoopbackAddresses(cell.peers()), new RunKey(RunKey.nonce()))) {
                host.startAt(System.nanoTime() - TimeUnit.MINUTES.toNanos(1));
                HostReport first = null;
                while (first == null) {
                    first = host.poll();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public HostDelays delays() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<CellName> next() {
            return Optional.empty();
        }

        @Override
        public void end(String failure) {}
    }

    @Test
    void aHostThatIsFarBehindFailsInsteadOfReporting() {
        Grid grid = Grid.of(Objects.requireNonNull(new ScenarioReader()
                .readSweep(Path.of("late.yaml"), SCENARIO, List.of(), Path.of(""))
                .value()));
        Experiment experiment = new Experiment(grid, grid.cells());
        String message = String.valueOf(assertThrows(
                        IllegalArgumentException.class,
                        () -> experiment.runPart(grid.cells().get(0), new LateHost()))
                .getMessage());
        assertTrue(message.endsWith("peers would fit instead of 6; use fewer peers, or stop other programs"), message);
    }
}
