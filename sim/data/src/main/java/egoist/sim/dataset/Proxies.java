package egoist.sim.dataset;

import egoist.io.HostPatterns;
import egoist.sim.dataset.Downloader.PermanentException;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens HTTP connections through the proxy that the environment variables {@code https_proxy}, {@code http_proxy},
 * {@code all_proxy} and {@code no_proxy} select, in lower or upper case. Java ignores these variables by default. If
 * they select no proxy, Java's system properties such as {@code https.proxyHost} apply. Even with a {@code socks5h://}
 * proxy, Java first tries to resolve host names locally.
 */
final class Proxies {
    static final int MAX_PORT = 65_535;

    /** The port of a proxy whose address specifies none; the same default as in curl. */
    private static final int DEFAULT_PORT = 1080;

    private static final Pattern ADDRESS =
            Pattern.compile("(?i)(?:(?<scheme>http|socks5h?)://)?(?:(?<user>[^:@/]*):(?<password>(?!//).*)@)?"
                    + "(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(?::(?<port>[0-9]{1,5}))?/?");

    /**
     * The Java system property that lists the authentication schemes that Java refuses to use when it opens an HTTPS
     * tunnel through a proxy. It must be cleared for a proxy that needs a password, because by default it keeps Java
     * from sending one.
     */
    private static final String DISABLED_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

    private final Map<String, String> environment;

    Proxies(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Prepares a connection to an HTTP or HTTPS address. */
    HttpURLConnection open(URI address) throws IOException {
        URL url = address.toURL();
        Optional<String> variable = variable(address);
        if (variable.isEmpty()) {
            return (HttpURLConnection) url.openConnection();
        }
        Matcher proxy = ADDRESS.matcher(value(variable.get()));
        int port = !proxy.matches()
                ? -1
                : proxy.group("port") == null ? DEFAULT_PORT : Integer.parseInt(proxy.group("port"));
        if (port < 0 || port > MAX_PORT) {
            // The error message omits the variable's value, which may contain a password.
            throw new PermanentException(
                    variable.get() + " must have the form http://[USER:PASSWORD@]HOST:PORT or socks5://HOST:PORT");
        }
        boolean login = proxy.group("user") != null;
        if (login && System.getProperty(DISABLED_SCHEMES) == null) {
            System.setProperty(DISABLED_SCHEMES, "");
        }
        boolean http = proxy.group("scheme") == null || proxy.group("scheme").equalsIgnoreCase("http");
        HttpURLConnection connection = (HttpURLConnection) url.openConnection(new Proxy(
                http ? Proxy.Type.HTTP : Proxy.Type.SOCKS,
                InetSocketAddress.createUnresolved(proxy.group("host"), port)));
        if (login) {
            connection.setAuthenticator(authenticator(decoded(proxy.group("user")), decoded(proxy.group("password"))));
        }
        return connection;
    }

    /** Returns a phrase for error messages that names the proxy used for an address; empty if no proxy is used. */
    String describe(URI address) {
        return variable(address).map(name -> " through the proxy in " + name).orElse("");
    }

    private Optional<String> variable(URI address) {
        return isExempt(address)
                ? Optional.empty()
                : firstSet(address.getScheme().toLowerCase(Locale.ROOT) + "_proxy")
                        .or(() -> firstSet("all_proxy"));
    }

    private boolean isExempt(URI address) {
        return HostPatterns.split(firstSet("no_proxy").map(this::value).orElse("")).stream()
                .anyMatch(entry -> HostPatterns.matches(entry, address.getHost(), address.getPort()));
    }

    private Optional<String> firstSet(String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .filter(each -> !value(each).isEmpty())
                .findFirst();
    }

    private String value(String variable) {
        return environment.getOrDefault(variable, "").strip();
    }

    /** Decodes percent escapes. A plus sign, and a percent sign that begins no escape, stand for themselves. */
    private static String decoded(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /**
     * Returns an authenticator that gives the credentials only to the proxy, and only once, so that repeating a wrong
     * password does not lock the account.
     */
    private static Authenticator authenticator(String user, String password) {
        return new Authenticator() {
            private boolean answered;

            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                if (answered || getRequestorType() != RequestorType.PROXY) {
                    return null;
                }
                answered = true;
                return new PasswordAuthentication(user, password.toCharArray());
            }
        };
    }
}
