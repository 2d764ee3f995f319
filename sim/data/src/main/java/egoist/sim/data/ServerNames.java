package egoist.sim.data;

import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Looks up the names and locations of the servers in WonderNetwork's published ping measurements. The measurement file,
 * {@code pings-...csv}, identifies servers only by number. This class reads the file {@code servers-...csv} in the same
 * folder, which has the columns {@code id}, {@code name}, {@code latitude} and {@code longitude}.
 */
public final class ServerNames {
    private static final ServerNames NONE = new ServerNames("", Map.of());

    private final String file;
    private final Map<String, Node> servers;

    private ServerNames(String file, Map<String, Node> servers) {
        this.file = file;
        this.servers = servers;
    }

    /**
     * Reads the server names and locations that accompany a measurement file with {@code pings} in its name. The
     * result is empty if there is no accompanying file of servers.
     */
    public static ServerNames beside(DataFile pings) {
        String name = pings.name();
        int at = name.indexOf("pings");
        Path folder = pings.path().toAbsolutePath().getParent();
        if (at < 0 || folder == null) {
            return NONE;
        }
        String beginning = name.substring(0, at) + "servers";
        return DataFile.of(folder).paths().stream()
                .filter(path -> String.valueOf(path.getFileName()).startsWith(beginning))
                .findFirst()
                .map(path -> read(DataFile.of(path)))
                .orElse(NONE);
    }

    private static ServerNames read(DataFile file) {
        try (Table table = new Table(file)) {
            Table.Row header = table.next();
            int id = header == null ? -1 : header.column("id", "server_id");
            int name = header == null ? -1 : header.column("name", "title", "city");
            if (header == null || id < 0 || name < 0) {
                throw table.wrong("has no columns 'id' and 'name' for the servers of the pings beside it");
            }
            int latitude = header.column("latitude", "lat");
            int longitude = header.column("longitude", "lon", "lng");
            Map<String, Node> servers = new HashMap<>();
            Set<String> names = new HashSet<>();
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                String known = names.add(row.text(name)) ? row.text(name) : row.text(name) + " (" + row.text(id) + ")";
                servers.put(row.text(id), new Node(known, degrees(row, latitude, 90), degrees(row, longitude, 180)));
            }
            return new ServerNames("file " + file.name(), servers);
        }
    }

    private static double degrees(Table.Row row, int column, int most) {
        double degrees = column < 0 ? Double.NaN : row.amount(column).number();
        return Math.abs(degrees) <= most ? degrees : Double.NaN;
    }

    public boolean isEmpty() {
        return servers.isEmpty();
    }

    /** Returns where the names came from, as in {@link ReadSummary#names}. */
    public String file() {
        return file;
    }

    /**
     * Adds the node that has this id in the measurement file to {@code pairs}, and returns the node's index there. The
     * node gets its name and location from the file of servers; if that file does not list the id, the id is the name.
     */
    public int node(PairValues pairs, String id) {
        Node server = servers.get(id);
        return server == null ? pairs.node(id) : pairs.node(server.name(), server.latitude(), server.longitude());
    }
}
