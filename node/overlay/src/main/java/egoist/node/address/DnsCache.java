package egoist.node.address;

import egoist.node.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous DNS cache for the host names of other nodes. It resolves names on its own threads, so that a slow
 * name server does not block the caller. If a lookup fails, the cache keeps the last successful result. IP literals are
 * parsed without a lookup.
 */
public final class DnsCache implements AutoCloseable {
    private static final long FRESH_NANOS = 60_000_000_000L;
    /** The delay before the next lookup after a failed one, or after the cached addresses proved unreachable. */
    private static final long RETRY_NANOS = 5_000_000_000L;

    private static final int MAX_LOOKUPS = 4;
    private static final int MAX_ENTRIES = 4096;

    private final Resolver resolver;
    private final LongSupplier nanoClock;
    private final ThreadPoolExecutor threads;
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Performs a DNS lookup, which may block for a long time.
     */
    public interface Resolver {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private static final class Entry {
        private List<InetAddress> addresses = List.of();
        private long dueNanos;
        private boolean resolving;
        private boolean answered;
    }

    public DnsCache(Resolver resolver) {
        this(resolver, System::nanoTime);
    }

    DnsCache(Resolver resolver, LongSupplier nanoClock) {
        this.resolver = resolver;
        this.nanoClock = nanoClock;
        this.threads = new ThreadPoolExecutor(
                MAX_LOOKUPS, MAX_LOOKUPS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread thread = new Thread(work, "egoist names");
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Makes Java's own cache expire before this one retries. By default, Java repeats an answer for 30 s and a failure
     * for 10 s. This affects the whole process, and must precede its first lookup. A cache time that the operator has
     * set is kept.
     */
    public static void shortenJavaCache() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            String seconds = Long.toString(TimeUnit.NANOSECONDS.toSeconds(RETRY_NANOS) - 1);
            Security.setProperty("networkaddress.cache.ttl", seconds);
            if ("10".equals(Security.getProperty("networkaddress.cache.negative.ttl"))) { // Java's default
                Security.setProperty("networkaddress.cache.negative.ttl", seconds);
            }
        }
    }

    /** Returns the cached addresses of a host without blocking, and starts a lookup if they are missing or stale. */
    public List<InetAddress> known(String host) {
        if (Endpoint.isNumeric(host)) {
            return numeric(host);
        }
        synchronized (entries) {
            Entry entry = entries.get(host);
            if (entry == null) {
                entry = new Entry();
                entry.dueNanos = nanoClock.getAsLong();
                entries.put(host, entry);
                forgetEldest();
            }
            if (!entry.resolving && nanoClock.getAsLong() - entry.dueNanos >= 0) {
                entry.resolving = true;
                ask(host, entry);
            }
            return entry.addresses;
        }
    }

    /**
     * Returns the addresses of a host, waiting up to {@code patience} for a lookup if the cached ones are missing or
     * stale.
     */
    public List<InetAddress> await(String host, Duration patience) throws InterruptedException {
        List<InetAddress> known = known(host);
        long end = nanoClock.getAsLong() + patience.toNanos();
        synchronized (entries) {
            Entry entry = entries.get(host);
            while (entry != null && entry.resolving) {
                long left = end - nanoClock.getAsLong();
                if (left <= 0) {
                    break;
                }
                TimeUnit.NANOSECONDS.timedWait(entries, left);
            }
            return entry == null ? known : entry.addresses;
        }
    }

    /** Returns the cached addresses like {@link #known}, or null while the host's first lookup is running. */
    public @Nullable List<InetAddress> knownUnlessPending(String host) {
        synchronized (entries) {
            List<InetAddress> known = known(host);
            Entry entry = entries.get(host);
            return entry != null && !entry.answered ? null : known;
        }
    }

    /** Schedules an early lookup because the host's cached addresses are unreachable and may have changed. */
    public void refreshSoon(String host) {
        synchronized (entries) {
            Entry entry = entries.get(host);
            long soon = nanoClock.getAsLong() + RETRY_NANOS;
            if (entry != null && entry.dueNanos - soon > 0) {
                entry.dueNanos = soon;
            }
        }
    }

    private static List<InetAddress> numeric(String host) {
        try {
            return List.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return List.of(); // the IPv6 scope names an interface that this machine lacks
        }
    }

    private void forgetEldest() {
        Iterator<Entry> eldest = entries.values().iterator();
        if (entries.size() > MAX_ENTRIES && !eldest.next().resolving) {
            eldest.remove();
        }
    }

    private void ask(String host, Entry entry) {
        try {
            threads.execute(() -> {
                List<InetAddress> found = List.of();
                try {
                    found = List.of(resolver.lookUp(host));
                } catch (UnknownHostException | SecurityException e) {
                    // The lookup failed; keep the previous addresses.
                } finally {
                    answered(entry, found);
                }
            });
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            answered(entry, List.of()); // the cache is closed, or no thread can be created
        }
    }

    private void answered(Entry entry, List<InetAddress> found) {
        synchronized (entries) {
            entry.resolving = false;
            entry.answered = true;
            entry.dueNanos = nanoClock.getAsLong() + (found.isEmpty() ? RETRY_NANOS : FRESH_NANOS);
            if (!found.isEmpty()) {
                entry.addresses = found;
            }
            entries.notifyAll();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
