package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendWindowTest {
    private static final long HEAP_BYTES = 191L << 20;
    private static final int STREAMS = 1024;

    /** Each stream first runs at full speed, and so borrows all that it can. A quarter of a MiB is left for its application's socket. */
    @ParameterizedTest
    @CsvSource({"DIRECT, 191", "DIRECT, 6000", "STRICT, 191", "STRICT, 6000"})
    void pausedStreamsLeaveABoundedAmountInTheKernel(SendWindow.Kind kind, long heapMebibytes) {
        StreamMemory memory = new StreamMemory(heapMebibytes << 20);
        byte[] frame = new byte[FrameType.MAX_BODY];
        List<Runnable> ticks = new ArrayList<>();
        long inFlight = 0;
        for (int streams = 1; streams <= STREAMS; streams++) {
            memory.maintain(streams);
            ReplayBuffer replay = new ReplayBuffer(memory);
            SendWindow window = new SendWindow(memory, replay);
            window.setKind(kind);
            for (int round = 0; round < 6; round++) {
                window.acknowledge(replay.end());
                window.trim(replay.end(), false);
                while (!window.isFull(false)) {
                    replay.append(frame, frame.length);
                    window.trim(replay.end(), false);
                }
            }
            long size = replay.end() - window.acknowledged();
            assertTrue(streams > 1 || size > 15 << 20, "the first window has " + size + " bytes");
            inFlight += size;
            ticks.add(() -> window.trim(replay.end(), false));
            ticks.forEach(Runnable::run);
            assertTrue(
                    inFlight < (120L << 20) + streams * (160L << 10), streams + " streams hold " + inFlight + " bytes");
        }
    }

    /** The streams are idle, so that only their number can deny the large buffers. */
    @Test
    void aNodeSendsShortFramesOnlyWhileItIsCrowded() {
        StreamMemory memory = new StreamMemory(HEAP_BYTES);
        memory.maintain(memory.capacity() / 2 + 1);
        assertEquals(StreamMemory.SHORT_BUFFER, memory.readBytes());
        assertFalse(memory.beginBulk());
        memory.maintain(memory.capacity() / 2);
        assertEquals(FrameType.MAX_BODY, memory.readBytes());
        assertTrue(memory.beginBulk());
    }

    /** The buffers of that many circuits leave 15 MiB of the packaged heap, which is less than their own windows. */
    @Test
    void pausedStreamsUpToTheLimitFitThePackagedHeap() {
        StreamMemory memory = new StreamMemory(HEAP_BYTES);
        ReplayBuffer typed = new ReplayBuffer(memory);
        SendWindow interactive = new SendWindow(memory, typed);
        interactive.setKind(SendWindow.Kind.STRICT);
        typed.append(new byte[100], 100);
        byte[] frame = new byte[FrameType.MAX_BODY];
        List<Runnable> ticks = new ArrayList<>(List.of(() -> interactive.trim(typed.end(), false)));
        for (int streams = 2; streams <= STREAMS; streams++) {
            memory.maintain(streams);
            ReplayBuffer replay = new ReplayBuffer(memory);
            SendWindow window = new SendWindow(memory, replay);
            window.setKind(SendWindow.Kind.STRICT);
            while (!window.isFull(true)) {
                replay.append(frame, frame.length);
            }
            ticks.add(() -> window.trim(replay.end(), true));
            ticks.forEach(Runnable::run);
        }
        assertTrue(memory.replayBytes < 20L << 20, memory.replayBytes + " bytes are kept");
        assertEquals(0, typed.start(), "a session keeps its keystrokes");
    }
}
