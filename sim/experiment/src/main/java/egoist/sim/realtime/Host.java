package egoist.sim.realtime;

import egoist.cli.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of one machine in an experiment that spreads real peers over several machines. This class also parses the
 * file, given with {@code --hosts}, that lists these machines.
 *
 * @param name a host name, or an address without brackets
 * @param port the first of its ports
 */
public record Host(String name, int port) {
    /** The default port lies below the range from which operating systems assign ephemeral ports. */
    static final int DEFAULT_PORT = 21_000;

    public static final int MAX_PORT = 65_535;
    private static final int MAX_HOSTS = 256;

    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[([0-9a-f:.]+)]|(\\w[\\w.-]*))(?::(\\d{1,5}))?");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");
    private static final Pattern LOOPBACK =
            Pattern.compile("(ip6-)?localhost(\\.localdomain)?|127(\\.\\d+)+|[0:]+:0*1");

    /** Reads a list with one host on each line, and with comments after {@code #}. */
    public static List<Host> parseAll(Path file, String text) {
        List<Host> hosts = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size() && hosts.size() <= MAX_HOSTS; i++) {
            String entry =
                    lines.get(i).replaceFirst("#.*", "").replaceAll("\\h", " ").strip();
            if (!entry.isEmpty()) {
                String where = file + ":" + (i + 1) + ": ";
                Host host = parse(entry.toLowerCase(Locale.ROOT), where);
                if (hosts.contains(host)) {
                    throw new UserError(
                            where + host + " is listed twice; list each machine once, or give it another port");
                }
                hosts.add(host);
            }
        }
        if (hosts.size() < 2 || hosts.size() > MAX_HOSTS) {
            throw new UserError(file + " must list 2 to " + MAX_HOSTS
                    + " hosts, one on each line; a run on one machine needs no --hosts");
        }
        return List.copyOf(hosts);
    }

    private static Host parse(String entry, String where) {
        if (IPV6.matcher(entry).matches()) {
            return new Host(entry, DEFAULT_PORT);
        }
        Matcher parts = WITH_PORT.matcher(entry);
        if (!parts.matches()) {
            throw new UserError(
                    where + "'" + entry
                            + "' is not a host; write one name or address on each line, such as node1, 192.0.2.7:22000 or [2001:db8::7]:22000");
        }
        int port = parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
        if (port < 1 || port > MAX_PORT) {
            throw new UserError(where + "a port must be from 1 to " + MAX_PORT + ", not " + port);
        }
        return new Host(Objects.requireNonNullElse(parts.group(1), parts.group(2)), port);
    }

    /** Returns whether a text is this host's entry, in any spelling that a list allows. */
    public boolean isWrittenAs(String entry) {
        try {
            return equals(parse(entry.toLowerCase(Locale.ROOT), ""));
        } catch (UserError e) {
            return false;
        }
    }

    /** Returns whether a text is this host's entry without its port. */
    public boolean hasName(String text) {
        return text.equalsIgnoreCase(name) || text.equalsIgnoreCase("[" + name + "]");
    }

    /**
     * Returns advice if only some entries are loopback addresses. Such a list works if all hosts are one machine, which no host
     * can tell. Names are not resolved, because Debian resolves a machine's own name to loopback.
     */
    public static Optional<String> loopbackAdvice(List<Host> hosts) {
        List<Host> loopback = hosts.stream()
                .filter(host -> LOOPBACK.matcher(host.name).matches())
                .toList();
        return loopback.isEmpty() || loopback.size() == hosts.size()
                ? Optional.empty()
                : Optional.of("other machines cannot reach " + loopback.get(0)
                        + ", which is a loopback address; list that host by its name or address in the network");
    }

    @Override
    public String toString() {
        return port == DEFAULT_PORT ? name : (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
    }
}
