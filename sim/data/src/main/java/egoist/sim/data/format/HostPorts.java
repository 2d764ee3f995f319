package egoist.sim.data.format;

import egoist.sim.data.HeapLimit;
import egoist.sim.data.Table;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Matches names of the form {@code host:port} with the plain name {@code host} in a table of network measurements, so
 * that both count as one node. This is needed if the column of senders writes a host with a port and the column of
 * receivers writes it without, or the other way round. Prometheus, for example, writes the sender as {@code host:9427}
 * and the receiver as {@code host}.
 */
final class HostPorts {
    private static final Pattern WITH_PORT = Pattern.compile("([^:\\s]++|\\[[^]\\s]++]):\\d{1,5}");
    private static final long BYTES_PER_NAME = 200;

    private HostPorts() {}

    /**
     * Returns the host for each name whose port is to be dropped. If the sampled names have ports, this reads the whole
     * table once.
     */
    static Map<String, String> of(PairTable table, EndColumns ends, Predicate<Table.Row> filter) {
        if (ends.all().size() != 2
                || ends.all().stream()
                        .flatMap(column -> column.cells.stream())
                        .noneMatch(WITH_PORT.asMatchPredicate())) {
            return Map.of();
        }
        Set<String> senders = new HashSet<>();
        Set<String> receivers = new HashSet<>();
        try (Table rows = new Table(table.file)) {
            for (Table.Row row = rows.next(); row != null; row = rows.next()) {
                if (table.isData(row) && filter.test(row)) {
                    senders.add(PairListReader.name(row, ends.from()));
                    receivers.add(PairListReader.name(row, ends.to()));
                    HeapLimit.require(table.file.path(), BYTES_PER_NAME * (senders.size() + receivers.size()));
                }
            }
        }
        Map<String, String> hosts = new HashMap<>();
        addHosts(senders, receivers, hosts);
        addHosts(receivers, senders, hosts);
        return hosts;
    }

    /**
     * Finds the names whose port can be dropped. The port is kept if the host occurs with several ports, or if the name
     * with the port occurs as both sender and receiver.
     */
    private static void addHosts(Set<String> names, Set<String> otherEnd, Map<String, String> hosts) {
        Map<String, List<String>> byHost = names.stream().collect(Collectors.groupingBy(HostPorts::host));
        Map<String, List<String>> others = otherEnd.stream().collect(Collectors.groupingBy(HostPorts::host));
        byHost.forEach((host, spellings) -> {
            if (spellings.size() == 1
                    && !spellings.contains(host)
                    && List.of(host).equals(others.get(host))) {
                hosts.put(spellings.get(0), host);
            }
        });
    }

    private static String host(String name) {
        Matcher matcher = WITH_PORT.matcher(name);
        return matcher.matches() ? matcher.group(1).replaceAll("^\\[|]$", "") : name;
    }
}
