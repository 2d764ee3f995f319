package egoist.node;

import egoist.io.HostPatterns;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an HTTP proxy, for a node on a network that allows outgoing connections only through such a proxy.
 * The node then opens its TCP connections to other nodes as tunnels, with the HTTP method {@code CONNECT}. Hosts that
 * are listed as exceptions are contacted directly.
 *
 * @param address the proxy's address
 * @param credentialsFile the file that holds {@code USER:PASSWORD} for Basic authentication, or null
 * @param except the hosts that are dialled directly: domains, addresses, and ranges such as {@code 10.0.0.0/8}
 */
public record HttpProxy(Endpoint address, @Nullable Path credentialsFile, List<String> except) {
    private static final Pattern URL = Pattern.compile("(?i)(http://)?([\\w.-]+|\\[[0-9a-f:.]+])(?::([0-9]{1,5})?)?/?");

    public HttpProxy {
        except = List.copyOf(except);
        except.forEach(HostPatterns::check);
    }

    /**
     * Parses the address of a proxy, {@code http://HOST:PORT} or {@code HOST:PORT}. A URL without a port means port 80
     * (RFC 9110, section 4.2.1).
     *
     * @throws IllegalArgumentException if the text is invalid; the message omits the text, which may hold a password
     */
    public static Endpoint parseAddress(String url) {
        if (url.contains("@")) {
            throw new IllegalArgumentException("must not contain a user or password, because settings are not secret:"
                    + " write USER:PASSWORD into a file, and name that file in http-proxy.credentials-file");
        }
        Matcher matcher = URL.matcher(url.strip());
        if (!matcher.matches() || (matcher.group(1) == null && matcher.group(3) == null)) {
            boolean unsupported = url.strip().matches("(?i)(https|socks\\w*)://.*");
            throw new IllegalArgumentException("must have the form http://HOST:PORT"
                    + (unsupported ? "; proxies that speak TLS or SOCKS are not supported" : ""));
        }
        return Endpoint.parse(matcher.group(2) + ":" + Objects.requireNonNullElse(matcher.group(3), "80"));
    }

    /** Returns whether connections to that endpoint go through the proxy. */
    public boolean carries(Endpoint target) {
        return except.stream().noneMatch(entry -> HostPatterns.matches(entry, target.host(), target.port()));
    }
}
