package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.ModelRate;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flows that send more than their route carries, in virtual time. The excess is dropped, and they stay out of the carrier. */
@Tag("slow")
class FullRoutesTest extends ModelFlows {
    private static final int RATE = 60_000;
    private static final int BYTES = 1200;
    private static final int SECONDS = 30;

    private final ModelNode relay = relay("r1", 10, 10);

    private double tokens;
    private long refilledMillis;

    FullRoutesTest() {
        forward = laptop.new Forward(false, "r1", List.of("nas:53"));
        nas.serviceEchoes = false;
        settle();
    }

    private int arrived() {
        return nas.sockets.get(0).received + forward.answers(CLIENT).size();
    }

    /** Sends a multiple of the rate at random times, and checks that the flow uses the whole rate without moving. */
    private void flood(boolean byService, double load) {
        int before = arrived();
        for (int millis = 0; millis < 1000 * SECONDS; millis++) {
            if (world.random.nextDouble() < load * RATE / BYTES / 1000) {
                send(byService);
            }
            world.run(1);
            if (millis % 100 == 0) {
                assertEquals(List.of("r1", "r1"), List.of(laptop.route(), nas.route()), "after " + millis + " ms");
            }
        }
        double whole = (double) SECONDS * RATE / (BYTES + Association.DATA_OVERHEAD);
        assertEquals(whole, arrived() - before, 0.15 * whole);
    }

    private void send(boolean byService) {
        if (byService) {
            nas.sockets.get(0).listener.received(ByteBuffer.allocate(BYTES));
        } else {
            forward.send(CLIENT, new byte[BYTES]);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 1.5", "true, 1.5", "false, 15", "true, 15"})
    void aFullRelayIsNotDead(boolean byService, double load) {
        ModelRate rate = new ModelRate(RATE);
        relay.relayRate = (entry, flow, bytes) -> rate.take(entry, flow, bytes, world.nanos());
        flood(byService, load);
        assertTrue(relay.flows.snapshot().dropped().get("relay-rate") > 0);
    }

    /** A policer drops pings like data. */
    @ParameterizedTest
    @CsvSource({"false, 1.5", "true, 1.5", "false, 15", "true, 4"})
    void aFullLineIsNotDead(boolean byService, double load) {
        world.passes = datagram ->
                datagram.sender() != relay || datagram.toExit() == byService || police(datagram.bytes().length);
        flood(byService, load);
    }

    private boolean police(int bytes) {
        tokens = Math.min(RATE / 4.0, tokens + (world.millis() - refilledMillis) * RATE / 1000.0);
        refilledMillis = world.millis();
        boolean passes = tokens > 0;
        tokens -= passes ? bytes : 0;
        return passes;
    }

    @Test
    void aRouteThatCarriesOnlyTheServicesDataIsLeftWithinFiveSeconds() {
        world.passes = datagram -> !datagram.toExit();
        for (int i = 0; i < 250; i++) {
            send(true);
            world.run(20);
        }
        assertEquals("r1 in a stream", laptop.route());
    }
}
