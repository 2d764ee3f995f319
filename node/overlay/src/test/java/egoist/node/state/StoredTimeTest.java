package egoist.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.monitor.Problems;
import egoist.node.rig.FaultyDisk;
import egoist.node.runtime.EventSink;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredTimeTest {
    private static final long DAY = 86_400;

    @TempDir
    private Path directory;

    private final FaultyDisk disk = new FaultyDisk();
    private final Problems problems = new Problems(event -> {});
    private long seconds = 1_800_000_000;
    private long ahead;
    private StoredTime time;

    /** Begins a run in a new process. */
    private StoredTime.Run boot() {
        time = new StoredTime(disk.mount(directory));
        return begin();
    }

    private StoredTime.Run begin() {
        return time.begin(() -> (seconds + ahead) * 1000, () -> seconds * 1_000_000_000, new EventSink() {
            @Override
            public void happened(NodeEvent event) {}

            @Override
            public void problems(String source, List<NodeProblem> current) {
                problems.update(source, current);
            }
        });
    }

    private long lead(StoredTime.Run run) {
        return run.clock().micros() / 1_000_000 - seconds;
    }

    private List<String> causes() {
        return problems.current().stream()
                .map(problem -> problem.cause().label())
                .toList();
    }

    @Test
    void aRunWhoseMessagesMembersRefuseIsReplacedOnce() {
        StoredTime.Run run = boot();
        run.clock().evidence().sawLaterRecord();
        run.clock().evidence().beganMessages();
        assertFalse(run.restartReason().isPresent(), "its incarnation is that of the superseding record");
        run.clock().evidence().sawLaterRecord();
        assertTrue(run.restartReason().isPresent());
        run.end();
        StoredTime.Run next = begin();
        next.clock().evidence().beganMessages();
        next.clock().evidence().sawLaterRecord();
        assertFalse(next.restartReason().isPresent(), "a copy of the node may be running");
    }

    @Test
    void failedStartsDoNotRaiseTheBound() {
        for (int crash = 0; crash < 20; crash++) {
            assertEquals(0, lead(boot()));
            seconds += 5;
            boot().end();
            seconds += 1;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 17, 200})
    void aRunSupersedesOneThatCrashedAlthoughTheClockIsBehind(int uptime) {
        StoredTime.Run crashed = boot();
        for (int i = 0; i < uptime; i++) {
            crashed.clock().evidence().used(crashed.clock().micros());
            crashed.poll();
            seconds++;
        }
        ahead = -30 * DAY;
        StoredTime.Run next = boot();
        next.poll();
        assertTrue(next.clock().micros() > crashed.clock().micros());
        assertEquals(List.of("clock"), causes());
        assertEquals(Optional.empty(), next.restartReason());
    }

    @Test
    void anIdleRunWritesNothingUntilItUsesATimestamp() throws IOException {
        StoredTime.Run idle = boot();
        String before = Files.readString(directory.resolve("life"));
        for (int i = 0; i < 3600; i++) {
            seconds++;
            idle.poll();
        }
        assertEquals(before, Files.readString(directory.resolve("life")));

        idle.clock().evidence().used(idle.clock().micros());
        idle.poll();
        ahead = -30 * DAY;
        assertTrue(boot().clock().micros() > idle.clock().micros());
    }

    @Test
    void aRunThatNoMemberSawIsUndoneWhenTheClockIsCorrected() throws IOException {
        boot().end();
        String before = Files.readString(directory.resolve("life"));
        ahead = 3 * DAY;
        StoredTime.Run wrong = boot();
        ahead = 0;
        assertTrue(wrong.restartReason().isPresent());
        wrong.end();
        assertEquals(before, Files.readString(directory.resolve("life")));
    }

    @Test
    void onlyAMembersClockLowersAStoredBoundEvenOnAReadOnlyDisk() {
        ahead = 3 * DAY;
        boot();
        ahead = 0;
        disk.set(FaultyDisk.State.READ_ONLY);
        StoredTime.Run locked = boot();
        assertEquals(Optional.empty(), locked.restartReason());
        locked.clock().evidence().met(true);
        assertTrue(locked.restartReason().isPresent());
        locked.end();
        StoredTime.Run recovered = begin();
        assertEquals(0, lead(recovered));
        assertEquals(List.of("disk"), causes());

        disk.set(FaultyDisk.State.HEALTHY);
        recovered.poll();
        assertEquals(List.of(), causes());
        seconds += 5;
        assertEquals(0, lead(boot()));
    }

    @Test
    void aBoundThatTwoWrongClocksLoweredIsRegained() {
        boot().end();
        ahead = -30 * DAY;
        StoredTime.Run misled = boot();
        misled.clock().evidence().met(true);
        misled.end();
        StoredTime.Run behind = begin();
        behind.clock().evidence().met(false);
        assertEquals(Optional.empty(), behind.restartReason());
        ahead = 0;
        assertTrue(behind.restartReason().isPresent());
        behind.end();
        assertEquals(Optional.empty(), begin().restartReason());
    }
}
