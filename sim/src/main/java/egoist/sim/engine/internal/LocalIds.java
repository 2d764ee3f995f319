package egoist.sim.engine.internal;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Converts between the ids of a scenario and those of one of its nodes, which always has the local id 0. The other
 * peers keep their order, so that the same random numbers draw the same peers from a list as in the simulator. Negative
 * ids, such as that of the roster, stay as they are.
 *
 * @param self the node's id in the scenario; with 0, both kinds of id are the same
 */
public record LocalIds(int self) {
    public int toScenario(int local) {
        return local == 0 ? self : local > 0 && local <= self ? local - 1 : local;
    }

    public int toLocal(int id) {
        return id == self ? 0 : id >= 0 && id < self ? id + 1 : id;
    }

    /** Converts a set of ids and sorts it. */
    public int[] toScenario(int[] locals) {
        return Arrays.stream(locals).map(this::toScenario).sorted().toArray();
    }

    public Wiring toScenario(Wiring wiring) {
        return convert(wiring, this::toScenario);
    }

    public Wiring toLocal(Wiring wiring) {
        return convert(wiring, this::toLocal);
    }

    private static Wiring convert(Wiring wiring, IntUnaryOperator ids) {
        int[] donated = IntStream.range(0, wiring.size())
                .filter(wiring::donated)
                .map(wiring::neighbour)
                .map(ids)
                .toArray();
        return Wiring.of(Arrays.stream(wiring.toArray()).map(ids).toArray(), donated);
    }

    /** Converts an overlay. The result has {@code size} ids, which must include all that have links. */
    public Overlay toScenario(Overlay overlay, int size) {
        Overlay converted = new Overlay(size, Math.max(1, overlay.maxRoom()));
        for (int from = 0; from < overlay.peers(); from++) {
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                converted.add(toScenario(from), toScenario(overlay.targets()[link]), overlay.costs()[link]);
            }
        }
        return converted;
    }

    /** Returns the number of scenario ids that covers this many local ids. */
    public int scenarioSize(int localSize) {
        return Math.max(localSize, self + 1);
    }

    /** Converts an array that has a value for each local id. Ids that it does not cover get {@code missing}. */
    public int[] byScenarioId(int[] byLocalId, int missing) {
        return IntStream.range(0, scenarioSize(byLocalId.length))
                .map(this::toLocal)
                .map(local -> local < byLocalId.length ? byLocalId[local] : missing)
                .toArray();
    }
}
