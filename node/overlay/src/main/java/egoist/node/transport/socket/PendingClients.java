package egoist.node.transport.socket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits how many SOCKS or MQTT clients may be connected without having sent their first request, because each of them
 * occupies a thread. At the limit, the oldest of these clients is disconnected to make room for a new one, so silent
 * connections cannot lock others out. Thread-safe.
 */
public final class PendingClients {
    public static final int LIMIT = 128;

    /** The time that a client keeps its slot even at the limit. Meanwhile new clients wait in the system's backlog. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_MILLIS = 50;

    private final LongSupplier nanoClock;
    private final Runnable displaced;

    /** The time at which each client was admitted, oldest first. */
    @GuardedBy("this")
    private final Map<Socket, Long> clients = new LinkedHashMap<>();

    /**
     * Creates an empty set.
     *
     * @param displaced called for each client that is closed at the limit
     */
    public PendingClients(LongSupplier nanoClock, Runnable displaced) {
        this.nanoClock = nanoClock;
        this.displaced = displaced;
    }

    /** Waits for a slot. */
    public synchronized void admit(Socket client) throws InterruptedException {
        while (!tryAdmit(client)) {
            wait(POLL_MILLIS);
        }
    }

    /** Takes a slot, and returns false if all are held by clients that have only just connected. */
    synchronized boolean tryAdmit(Socket client) {
        if (clients.size() >= LIMIT) {
            if (!closeOldest(GRACE_NANOS)) {
                return false;
            }
            displaced.run();
        }
        clients.put(client, nanoClock.getAsLong());
        return true;
    }

    /** Frees a client's slot, if it has one. */
    public synchronized void release(Socket client) {
        clients.remove(client);
        notifyAll();
    }

    /** Closes the clients whose time for the whole request has passed. */
    public synchronized void expire() {
        boolean closed = true;
        while (closed) {
            closed = closeOldest(TIMEOUT_NANOS);
        }
    }

    @GuardedBy("this")
    private boolean closeOldest(long minAgeNanos) {
        Socket oldest = clients.isEmpty() ? null : clients.keySet().iterator().next();
        if (oldest == null || nanoClock.getAsLong() - clients.getOrDefault(oldest, 0L) < minAgeNanos) {
            return false;
        }
        clients.remove(oldest);
        try (oldest) {
            oldest.setSoLinger(true, 0);
        } catch (IOException e) {
            // The socket is already closed.
        }
        return true;
    }
}
