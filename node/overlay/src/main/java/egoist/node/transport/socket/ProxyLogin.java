package egoist.node.transport.socket;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the node may send its user name and password to the HTTP proxy, because a few failed logins can lock the
 * account. Until the proxy has accepted the credentials, only one request at a time may use them. After each rejection,
 * the node waits longer before it tries again. Thread-safe.
 */
final class ProxyLogin {
    private static final List<Integer> PAUSE_MINUTES = List.of(1, 4, 16, 60);

    /** How long a rejection may take. A proxy that is silent for longer is taken to be dialling a silent destination. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private enum State {
        UNTRIED,
        ON_TRIAL,
        ACCEPTED
    }

    private final String line;
    /** RFC 7617 allows spaces at the ends, but stored files of version 0.4 may have stray ones, so such a line is tried in both forms. */
    private final List<String> forms;

    private final LongSupplier nanoClock;
    private State state = State.UNTRIED;
    private long trialEndNanos;
    private int form;
    private int rejections;
    private @Nullable ProxyException rejection;
    private long pauseEndNanos;

    /** Creates the login for {@code USER:PASSWORD}, or for an empty line if there is no password. */
    ProxyLogin(String line, LongSupplier nanoClock) {
        this.line = line;
        this.forms =
                Stream.of(line, line.strip()).distinct().map(ProxyLogin::encode).toList();
        this.nanoClock = nanoClock;
    }

    static String encode(String line) {
        return Base64.getEncoder().encodeToString(line.getBytes(StandardCharsets.UTF_8));
    }

    boolean isFor(String other) {
        return line.equals(other);
    }

    /**
     * Returns the credentials for one request in Base64, or null while another request tries them.
     *
     * @throws ProxyException the last rejection, during the pause after it
     */
    synchronized @Nullable String take() throws ProxyException {
        long now = nanoClock.getAsLong();
        if (rejection != null && isPaused()) {
            throw rejection;
        }
        if (state == State.ON_TRIAL && now - trialEndNanos < 0) {
            return null;
        }
        if (state == State.UNTRIED && !line.isEmpty()) {
            state = State.ON_TRIAL;
            trialEndNanos = now + TRIAL_NANOS;
        }
        return forms.get(form);
    }

    synchronized boolean isPaused() {
        return rejection != null && nanoClock.getAsLong() - pauseEndNanos < 0;
    }

    /** Records that the proxy has opened a tunnel. */
    synchronized void accepted() {
        if (!isPaused()) { // otherwise the request is older than the rejection
            state = State.ACCEPTED;
            rejections = 0;
        }
    }

    /** Records the failure of a request. Simultaneous rejections count as one. */
    synchronized void failed(String credentials, ProxyException failure) {
        if (failure.kind() != ProxyException.Kind.AUTHENTICATION) {
            // A proxy may refuse a destination before it checks the password.
            state = state == State.ON_TRIAL ? State.UNTRIED : state;
        } else if (!isPaused() && credentials.equals(forms.get(form))) {
            state = State.UNTRIED;
            form = (form + 1) % forms.size();
            rejections++;
            int step = line.isEmpty() ? 0 : Math.min(rejections - forms.size(), PAUSE_MINUTES.size() - 1);
            if (step >= 0) {
                rejection = failure;
                pauseEndNanos = nanoClock.getAsLong() + TimeUnit.MINUTES.toNanos(PAUSE_MINUTES.get(step));
            }
        }
    }
}
