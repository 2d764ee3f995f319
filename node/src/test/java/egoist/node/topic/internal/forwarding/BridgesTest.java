package egoist.node.topic.internal.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.overlay.Overlay;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class BridgesTest {
    /** Returns the bridges of each member of a ring of eight that carries messages. */
    private static List<String> bridges(int... old) {
        Overlay ring = new Overlay(8, 1);
        BitSet carriers = new BitSet();
        for (int id = 0; id < 8; id++) {
            ring.add(id, (id + 1) % 8, 1000);
            carriers.set(id);
        }
        Arrays.stream(old).forEach(carriers::clear);
        return carriers.stream()
                .mapToObj(id -> id + Arrays.toString(Bridges.of(id, ring, carriers, Comparator.naturalOrder())))
                .filter(text -> !text.endsWith("[]"))
                .toList();
    }

    @Test
    void connectedMembersNeedNone() {
        assertEquals(List.of(), bridges(3));
    }

    @Test
    void bothEndsAgreeOnOneBridgeForEachGroup() {
        assertEquals(List.of("0[2, 5]", "2[0]", "5[0]"), bridges(1, 4, 6));
    }
}
