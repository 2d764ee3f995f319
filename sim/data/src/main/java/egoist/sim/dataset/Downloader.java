package egoist.sim.dataset;

import egoist.cli.StatusLine;
import egoist.io.Sha256;
import egoist.sim.dataset.DataSet.RemoteFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Downloads the files of public data sets into memory, and checks their SHA-256 digests. It retries after temporary
 * failures, and uses a mirror if {@code EGOIST_DATA_MIRROR} names one. It uses {@link HttpURLConnection} because Java's
 * newer {@code HttpClient} has no timeout for a response that stalls midway.
 */
final class Downloader {
    private static final String MIRROR = "EGOIST_DATA_MIRROR";
    private static final int ATTEMPTS = 3;
    private static final int MAX_REDIRECTS = 10;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 30_000;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);

    private final String mirror;
    private final Proxies proxies;
    private final Duration retryPause;
    private final PrintWriter progress;

    /** A permanent download failure, for which a retry would not help. */
    static final class PermanentException extends IOException {
        private static final long serialVersionUID = 1L;

        PermanentException(String message) {
            super(message);
        }
    }

    Downloader(Map<String, String> environment, Duration retryPause, PrintWriter progress) {
        this.mirror = environment.getOrDefault(MIRROR, "").strip();
        this.proxies = new Proxies(environment);
        this.retryPause = retryPause;
        this.progress = progress;
    }

    /** Returns the verified content of a file. The message of a failure names the address and the cause. */
    byte[] download(RemoteFile file) throws IOException {
        URI address = address(file);
        for (int attempt = 1; ; attempt++) {
            report("downloading " + address);
            try {
                return attempt(address, file);
            } catch (IOException e) {
                String reason = e instanceof UnknownHostException ? "unknown host " + e.getMessage() : e.getMessage();
                if (e instanceof PermanentException || attempt == ATTEMPTS) {
                    throw new IOException(address + proxies.describe(address) + ": " + reason, e);
                }
                report("attempt " + attempt + " of " + ATTEMPTS + " failed: " + reason);
                pause(retryPause.multipliedBy(1L << (attempt - 1)));
            }
        }
    }

    private URI address(RemoteFile file) throws IOException {
        if (mirror.isEmpty()) {
            return file.address();
        }
        if (mirror.equals("off")) {
            throw new IOException("downloads are disabled by " + MIRROR + "=off");
        }
        String invalid = MIRROR + " must be 'off' or an address like https://host:port, not '" + mirror + "'";
        try {
            URI address =
                    new URI(mirror.replaceFirst("/+$", "") + file.address().getRawPath());
            if (isHttp(address)) {
                return address;
            }
        } catch (URISyntaxException e) {
            throw new IOException(invalid, e);
        }
        throw new IOException(invalid);
    }

    private static boolean isHttp(URI address) {
        return address.getHost() != null
                && address.getPort() <= Proxies.MAX_PORT
                && String.valueOf(address.getScheme()).matches("(?i)https?");
    }

    /**
     * Makes one attempt to download a file. Redirects are followed by this method rather than by the connection,
     * because each new address may need another scheme or proxy. Any address is acceptable, since the content is
     * checked against its digest.
     */
    private byte[] attempt(URI first, RemoteFile file) throws IOException {
        URI address = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpURLConnection connection = proxies.open(address);
            try {
                connection.setInstanceFollowRedirects(false);
                connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
                connection.setReadTimeout(READ_TIMEOUT_MILLIS);
                connection.setRequestProperty("Accept", "*/*");
                int status = connection.getResponseCode();
                if (status == HttpURLConnection.HTTP_OK) {
                    return body(connection, file);
                }
                String location = connection.getHeaderField("Location");
                if (!REDIRECTS.contains(status) || location == null) {
                    String reason = "HTTP status " + status;
                    throw TRANSIENT.contains(status) ? new IOException(reason) : new PermanentException(reason);
                }
                address = redirected(address, location);
            } finally {
                connection.disconnect();
            }
        }
        throw new PermanentException("more than " + MAX_REDIRECTS + " redirects");
    }

    private static URI redirected(URI from, String location) throws IOException {
        String invalid = "redirected to something that is not an HTTP address";
        try {
            URI target = from.resolve(new URI(location));
            if (isHttp(target)) {
                return target;
            }
        } catch (URISyntaxException e) {
            throw new IOException(invalid, e);
        }
        throw new PermanentException(invalid);
    }

    private byte[] body(HttpURLConnection connection, RemoteFile file) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream(file.bytes());
        StatusLine status = new StatusLine(progress, Integer.getInteger("egoist.terminal", 0), false);
        try (InputStream in = connection.getInputStream()) {
            byte[] buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                content.write(buffer, 0, read);
                if (content.size() > file.bytes()) {
                    throw new IOException("received more than the expected " + file.bytes() + " bytes");
                }
                if (status.isTerminal()) {
                    status.show(100L * content.size() / file.bytes() + " % of " + file.bytes() / 1000 + " kB, "
                            + file.name());
                }
            }
        } finally {
            status.show("");
        }
        if (content.size() < file.bytes()) {
            throw new IOException("received only " + content.size() + " of " + file.bytes() + " bytes");
        }
        byte[] bytes = content.toByteArray();
        String digest = Sha256.of(bytes);
        if (!digest.equals(file.sha256())) {
            throw new IOException("the SHA-256 digest is " + digest + " instead of " + file.sha256());
        }
        return bytes;
    }

    private void report(String line) {
        progress.println(line);
        progress.flush();
    }

    private static void pause(Duration duration) throws InterruptedIOException {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
