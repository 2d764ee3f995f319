package egoist.node.transport.socket;

import egoist.io.FileTrouble;
import egoist.io.UnicodeText;
import egoist.node.Endpoint;
import egoist.node.HttpProxy;
import egoist.node.address.DnsCache;
import egoist.node.transport.socket.ProxyException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens TCP connections to other nodes through an HTTP proxy, with the CONNECT method. The proxy resolves the
 * destinations' host names. If a node has several addresses, the first one that the proxy reaches is used. Thread-safe.
 */
public final class ProxyConnector {
    /** The time after which the next destination is requested as well. */
    private static final long HEAD_START_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int POLL_MILLIS = 10;
    private static final int MAX_CREDENTIALS_BYTES = 8192;

    private final HttpProxy proxy;
    private final DnsCache names;
    private final LongSupplier nanoClock;
    private volatile @Nullable InetAddress working;
    private @Nullable ProxyLogin lastLogin;

    public ProxyConnector(HttpProxy proxy, DnsCache names, LongSupplier nanoClock) {
        this.proxy = proxy;
        this.names = names;
        this.nanoClock = nanoClock;
    }

    /** Returns whether connections to that endpoint go through the proxy. */
    public boolean carries(Endpoint target) {
        return proxy.carries(target);
    }

    /**
     * Returns the proxy's credentials in Base64, or an empty string if it has none.
     *
     * @throws IOException if their file cannot be used; the message names the file
     */
    public static String credentials(HttpProxy proxy) throws IOException {
        return ProxyLogin.encode(userAndPassword(proxy));
    }

    private static String userAndPassword(HttpProxy proxy) throws IOException {
        Path file = proxy.credentialsFile();
        if (file == null) {
            return "";
        }
        String line = firstLine(file);
        if (line.strip().indexOf(':') < 1) {
            throw new IOException(file + " must hold USER:PASSWORD on its first line");
        }
        return line;
    }

    /** Reads the first line that is not blank. */
    private static String firstLine(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = UnicodeText.of(in.readNBytes(MAX_CREDENTIALS_BYTES));
        } catch (CharacterCodingException e) {
            throw new IOException(file + " " + UnicodeText.REFUSAL, e);
        }
        String line = text.lines().filter(one -> !one.isBlank()).findFirst().orElse("");
        if (line.chars().anyMatch(Character::isISOControl)) {
            throw new IOException(file + " must be text in UTF-8, without control characters");
        }
        return line;
    }

    /**
     * Returns a tunnel to the first of the destinations that the proxy reaches.
     *
     * @param targets at least one destination; the winner and those that failed are removed
     * @param from the local address to dial from; the system chooses one if this is the wildcard address
     * @throws ProxyException the first failure, if the proxy reaches none
     */
    public ProxyTunnel call(List<Endpoint> targets, InetAddress from, Duration timeout) throws ProxyException {
        List<ProxyTunnel> pending = new ArrayList<>();
        try {
            return race(targets, pending, from, login(), nanoClock.getAsLong() + timeout.toNanos());
        } catch (ProxyException e) {
            targets.clear();
            throw e;
        } finally {
            pending.forEach(ProxyTunnel::abandon);
        }
    }

    /** Reads the credentials for each call, so that a changed password needs no restart. */
    private synchronized ProxyLogin login() throws ProxyException {
        try {
            String line = userAndPassword(proxy);
            if (lastLogin == null || !lastLogin.isFor(line)) {
                lastLogin = new ProxyLogin(line, nanoClock);
            }
            return lastLogin;
        } catch (IOException e) {
            throw new ProxyException(Kind.AUTHENTICATION, proxy.address(), "cannot be used: " + FileTrouble.text(e));
        }
    }

    private ProxyTunnel race(
            List<Endpoint> targets, List<ProxyTunnel> pending, InetAddress from, ProxyLogin login, long endNanos)
            throws ProxyException {
        Deque<Endpoint> waiting = new ArrayDeque<>(targets);
        ProxyException why = null;
        long nextNanos = nanoClock.getAsLong();
        while (nanoClock.getAsLong() - endNanos < 0 && !(waiting.isEmpty() && pending.isEmpty())) {
            if (!waiting.isEmpty() && (pending.isEmpty() || nanoClock.getAsLong() - nextNanos >= 0)) {
                String credentials = login.take();
                if (credentials != null) {
                    pending.add(request(waiting.remove(), from, login, credentials, endNanos));
                    nextNanos = nanoClock.getAsLong() + HEAD_START_NANOS;
                } else if (pending.isEmpty()) {
                    pause();
                }
            }
            for (ProxyTunnel tunnel : List.copyOf(pending)) {
                try {
                    if (tunnel.awaitReply(POLL_MILLIS)) {
                        login.accepted();
                        pending.remove(tunnel);
                        targets.remove(tunnel.target());
                        return tunnel;
                    }
                } catch (ProxyException e) {
                    login.failed(tunnel.credentials(), e);
                    if (login.isPaused() || e.kind() == Kind.UNUSABLE) {
                        throw e;
                    }
                    pending.remove(tunnel);
                    tunnel.abandon();
                    if (e.kind() == Kind.AUTHENTICATION) {
                        waiting.addFirst(tunnel.target()); // retry with the other spelling of the credentials
                    } else {
                        why = why == null ? e : why;
                        targets.remove(tunnel.target());
                    }
                }
            }
        }
        throw why != null
                ? why
                : new ProxyException(
                        Kind.UNREACHABLE, proxy.address(), "did not connect to " + targets.get(0) + " in time");
    }

    private void pause() throws ProxyException {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProxyException(Kind.UNREACHABLE, proxy.address(), "was not asked, because of an interrupt");
        }
    }

    /** Connects to the proxy, trying each of its addresses for a share of the remaining time, and sends a request. */
    private ProxyTunnel request(Endpoint target, InetAddress from, ProxyLogin login, String credentials, long endNanos)
            throws ProxyException {
        List<InetAddress> addresses = addresses(endNanos);
        String why = "unknown host";
        for (int i = 0; i < addresses.size(); i++) {
            ProxyTunnel tunnel = new ProxyTunnel(proxy.address(), target);
            long millis = TimeUnit.NANOSECONDS.toMillis(endNanos - nanoClock.getAsLong()) / (addresses.size() - i);
            try {
                if (!from.isAnyLocalAddress()) {
                    tunnel.bind(new InetSocketAddress(from, 0));
                }
                tunnel.connect(
                        new InetSocketAddress(addresses.get(i), proxy.address().port()), (int) Math.max(1, millis));
                tunnel.request(credentials);
                working = addresses.get(i);
                return tunnel;
            } catch (IOException | IllegalArgumentException e) {
                tunnel.abandon();
                why = String.valueOf(e.getMessage());
            }
        }
        names.refreshSoon(proxy.address().host());
        ProxyException failure = new ProxyException(Kind.UNUSABLE, proxy.address(), "cannot be reached: " + why);
        login.failed(credentials, failure);
        throw failure;
    }

    /** Returns the proxy's addresses, the one that worked last first. */
    private List<InetAddress> addresses(long endNanos) {
        String host = proxy.address().host();
        List<InetAddress> known = names.known(host);
        try {
            known = known.isEmpty() ? names.await(host, Duration.ofNanos(endNanos - nanoClock.getAsLong())) : known;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        InetAddress first = working;
        return known.stream()
                .sorted(Comparator.comparing(address -> !address.equals(first)))
                .toList();
    }
}
