package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StreamRefusalTest {
    @Test
    void refusalsOfLaterVersionsAreUnderstoodAsSuch() {
        StreamRefusal down = new StreamRefusal(StreamRefusal.Reason.SERVICE_DOWN, "connection refused");
        assertEquals(down, StreamRefusal.decode(down.encode()));
        assertEquals(
                new StreamRefusal(StreamRefusal.Reason.OTHER, "x y"),
                StreamRefusal.decode(new byte[] {77, 'x', 7, 'y'}));
        assertEquals(new StreamRefusal(StreamRefusal.Reason.OTHER, ""), StreamRefusal.decode(new byte[0]));
    }
}
