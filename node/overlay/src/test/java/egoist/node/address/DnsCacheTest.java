package egoist.node.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Await;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the DNS cache against a name server that answers, changes its answers, and stops responding. */
class DnsCacheTest {
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Await.DEADLINE;

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch back = new CountDownLatch(1);
    private volatile List<InetAddress> answer = List.of();
    private volatile boolean silent;

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        asked.incrementAndGet();
        if (silent) {
            try {
                assertTrue(back.await(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        if (answer.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return answer.toArray(new InetAddress[0]);
    }

    private void later(long seconds) {
        nanos.addAndGet(seconds * 1_000_000_000L);
    }

    private static List<InetAddress> addresses(String... texts) {
        return List.of(texts).stream().map(MachineAddresses::literal).toList();
    }

    @Test
    void theLastResultIsKeptWhileTheNameServerIsDown() throws Exception {
        try (DnsCache names = new DnsCache(this::lookUp, nanos::get)) {
            answer = addresses("192.0.2.1", "2001:db8::1");
            assertEquals(answer, names.await("n1.example", LONG), "all addresses");
            List<InetAddress> good = answer;
            answer = List.of();
            later(61);
            assertEquals(good, names.await("n1.example", LONG), "unknown now, good before");
            silent = true;
            later(61);
            assertEquals(good, names.known("n1.example"), "answered while the look-up is blocked");
            answer = addresses("192.0.2.9");
            silent = false;
            back.countDown();
            assertEquals(answer, names.await("n1.example", LONG), "the change is noticed");
        }
    }

    @Test
    void waitingForASilentNameServerTimesOut() throws Exception {
        try (DnsCache names = new DnsCache(this::lookUp, System::nanoTime)) {
            silent = true;
            assertEquals(List.of(), names.await("n2.example", SHORT));
            assertEquals(List.of(), names.known("n2.example"));
            assertEquals(addresses("192.0.2.7"), names.known("192.0.2.7"), "numbers need no name server");
            assertEquals(addresses("::1"), names.known("::1"));
            back.countDown();
        }
    }

    @Test
    void unreachableHostsAreResolvedAgainSoon() throws Exception {
        try (DnsCache names = new DnsCache(this::lookUp, nanos::get)) {
            answer = addresses("192.0.2.1");
            names.await("n1.example", LONG);
            later(10);
            names.await("n1.example", LONG);
            assertEquals(1, asked.get());
            names.refreshSoon("n1.example");
            later(5);
            answer = addresses("192.0.2.2");
            assertEquals(answer, names.await("n1.example", LONG));
        }
    }
}
