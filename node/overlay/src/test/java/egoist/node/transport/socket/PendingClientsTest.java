package egoist.node.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PendingClientsTest {
    private long millis;
    private int displaced;
    private final PendingClients pending =
            new PendingClients(() -> TimeUnit.MILLISECONDS.toNanos(millis), () -> displaced++);
    private final List<Socket> silent =
            Stream.generate(Socket::new).limit(PendingClients.LIMIT).toList();

    @Test
    void aBurstWaitsButASilentClientGivesWay() {
        silent.forEach(client -> assertTrue(pending.tryAdmit(client)));
        assertFalse(pending.tryAdmit(new Socket()));
        pending.release(silent.get(0));
        assertTrue(pending.tryAdmit(new Socket()));
        millis = 1000;
        assertTrue(pending.tryAdmit(new Socket()));
        assertEquals(
                List.of(silent.get(1)), silent.stream().filter(Socket::isClosed).toList());
        assertEquals(1, displaced);
    }

    @Test
    void theWholeRequestHasTenSeconds() {
        silent.forEach(pending::tryAdmit);
        pending.release(silent.get(5));
        millis = 9999;
        pending.expire();
        assertTrue(silent.stream().noneMatch(Socket::isClosed));
        millis = 10_000;
        pending.expire();
        assertEquals(
                List.of(silent.get(5)),
                silent.stream().filter(client -> !client.isClosed()).toList());
    }
}
