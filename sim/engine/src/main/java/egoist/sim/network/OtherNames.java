package egoist.sim.network;

import egoist.sim.input.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the nodes of a network by the further columns or attributes of its file, such as an address or a city. A cell
 * names a node if no other node has it. Numbers and regions never do, because they mean something else in a scenario.
 */
final class OtherNames {
    private static final int SHARED = -1;

    /**
     * The node that a cell names.
     *
     * @param variety the number of different cells in its column. An address that recurs in a column of gateways
     *     belongs to the node that has it in the more varied column of addresses
     */
    private record Claim(int row, long variety) {
        Claim against(Claim other) {
            if (variety != other.variety) {
                return variety > other.variety ? this : other;
            }
            return row == other.row ? this : new Claim(SHARED, variety);
        }
    }

    private final List<Node> nodes;
    private final Map<String, Claim> claims = new HashMap<>();

    OtherNames(List<Node> nodes) {
        this.nodes = nodes;
        Map<String, Integer> own = new HashMap<>();
        for (int row = 0; row < nodes.size(); row++) {
            own.putIfAbsent(PeerResolver.key(nodes.get(row).id()), row);
            own.put(PeerResolver.key(nodes.get(row).name()), row);
        }
        own.remove("");
        int columns =
                nodes.stream().mapToInt(node -> node.otherNames().size()).max().orElse(0);
        IntStream.range(0, columns).forEach(column -> add(column, own));
    }

    private void add(int column, Map<String, Integer> own) {
        List<String> cells = nodes.stream()
                .map(node -> PeerResolver.key(node.otherName(column)))
                .toList();
        // A column such as 'parent' refers to other nodes, some of which the file may lack.
        if (IntStream.range(0, cells.size()).anyMatch(row -> own.getOrDefault(cells.get(row), row) != row)) {
            return;
        }
        long variety = cells.stream().filter(cell -> !cell.isEmpty()).distinct().count();
        for (int row = 0; row < cells.size(); row++) {
            String cell = cells.get(row);
            if (!cell.isEmpty() && PeerResolver.number(cell) < 0 && !Place.REGIONS.contains(cell)) {
                claims.merge(cell, new Claim(row, variety), Claim::against);
            }
        }
    }

    Optional<Node> find(String name) {
        return claim(name).filter(claim -> claim.row != SHARED).map(claim -> nodes.get(claim.row));
    }

    /** Returns whether several nodes have this name. */
    boolean isShared(String name) {
        return claim(name).filter(claim -> claim.row == SHARED).isPresent();
    }

    private Optional<Claim> claim(String name) {
        return Optional.ofNullable(claims.get(PeerResolver.key(name)));
    }
}
