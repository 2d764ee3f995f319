package egoist.sim.engine.internal;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Converts between the ids of a scenario and those of one of its nodes. A node always has the local id 0, so its own id
 * and 0 are swapped, and all others are the same. Every method therefore converts in both directions.
 *
 * @param self the node's id in the scenario
 */
public record LocalIds(int self) {
    public int swap(int id) {
        return id == 0 ? self : id == self ? 0 : id;
    }

    /** Converts a list of ids and keeps its order. */
    public int[] swap(int[] ids) {
        return Arrays.stream(ids).map(this::swap).toArray();
    }

    public Wiring swap(Wiring wiring) {
        return Wiring.of(neighbours(wiring, false), neighbours(wiring, true));
    }

    private int[] neighbours(Wiring wiring, boolean donated) {
        return IntStream.range(0, wiring.size())
                .filter(link -> wiring.donated(link) == donated)
                .map(link -> swap(wiring.neighbour(link)))
                .toArray();
    }

    /** Converts an overlay. The result has {@code size} ids, which must include all that have links. */
    public Overlay swap(Overlay overlay, int size) {
        Overlay swapped = new Overlay(size, Math.max(1, overlay.maxRoom()));
        for (int from = 0; from < overlay.peers(); from++) {
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                swapped.add(swap(from), swap(overlay.targets()[link]), overlay.costs()[link]);
            }
        }
        return swapped;
    }

    /** Converts a set of ids and sorts it. */
    public int[] swapSorted(int[] ids) {
        return Arrays.stream(ids).map(this::swap).sorted().toArray();
    }

    /** Converts an array that has a value for each id into one of the given size. */
    public int[] swapValues(int[] byId, int size, int missing) {
        return IntStream.range(0, size)
                .map(this::swap)
                .map(id -> id < byId.length ? byId[id] : missing)
                .toArray();
    }
}
