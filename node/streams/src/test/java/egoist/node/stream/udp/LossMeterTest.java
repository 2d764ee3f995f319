package egoist.node.stream.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LossMeterTest {
    private static final InetSocketAddress EXIT = ModelWorld.address(198, 2, 61223);

    private final LossMeter meter = new LossMeter();

    private void read(int ping, long token, int sent, int received, Message.Receipt receipt) {
        meter.add(new LossMeter.Reading(ping, EXIT, token, sent, received, receipt), TimeUnit.SECONDS.toNanos(ping));
    }

    @Test
    void countsMayOverflowOrRestart() {
        int near = Integer.MAX_VALUE - 10;
        read(1, 5, near, near, new Message.Receipt(near, near, false));
        read(2, 5, near + 50, near + 38, new Message.Receipt(near + 45, near + 40, false));
        read(3, 7, near + 100, near + 39, new Message.Receipt(1, 1, false));
        assertEquals(new LossCount(50, 5, 40, 2), meter.total());
    }
}
