package egoist.node.pubsub.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.wire.RequestFrame;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChunksInFlightTest {
    private final ChunksInFlight chunks = new ChunksInFlight();

    private List<Long> after(RequestFrame.Builder request) {
        chunks.requested(request.build());
        return LongStream.of(7, 3, 5).filter(chunks::contains).boxed().toList();
    }

    @Test
    void aNeighbourCanRequestAgainOnlyWhatItHasRead() {
        LongStream.of(7, 3, 5).forEach(chunks::add);
        assertEquals(List.of(7L, 3L, 5L), after(RequestFrame.newBuilder().setLastChunk(0)));
        assertEquals(List.of(5L), after(RequestFrame.newBuilder().setLastChunk(3)));
        assertEquals(List.of(5L), after(RequestFrame.newBuilder().setLastChunk(3)));
    }
}
