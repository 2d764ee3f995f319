package egoist.node.stream.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendWindowTest {
    private static final long HEAP_BYTES = 191L << 20;
    private static final int STREAMS = 1024;

    @Test
    void pausedDirectStreamsLeaveOnlyAWindowEachInTheKernel() {
        StreamMemory memory = new StreamMemory(HEAP_BYTES);
        byte[] frame = new byte[FrameType.MAX_BODY];
        long sent = 0;
        for (int streams = 1; streams <= 60; streams++) {
            ReplayBuffer replay = new ReplayBuffer(memory);
            SendWindow window = new SendWindow(memory, replay);
            while (!window.isFull(false) && replay.end() < 32 << 20) {
                replay.append(frame, frame.length);
                window.trim(replay.end(), false);
            }
            sent += replay.end();
        }
        assertTrue(sent < 60 * (5L << 20), sent + " bytes are on their way");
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
        interactive.setStrict(true);
        typed.append(new byte[100], 100);
        byte[] frame = new byte[FrameType.MAX_BODY];
        List<Runnable> ticks = new ArrayList<>(List.of(() -> interactive.trim(typed.end(), false)));
        for (int streams = 2; streams <= STREAMS; streams++) {
            memory.maintain(streams);
            ReplayBuffer replay = new ReplayBuffer(memory);
            SendWindow window = new SendWindow(memory, replay);
            window.setStrict(true);
            while (!window.isFull(true)) {
                replay.append(frame, frame.length);
            }
            ticks.add(() -> window.trim(replay.end(), true));
            ticks.forEach(Runnable::run);
        }
        assertTrue(memory.replayBytes() < 20L << 20, memory.replayBytes() + " bytes are kept");
        assertEquals(0, typed.start(), "a session keeps its keystrokes");
    }
}
