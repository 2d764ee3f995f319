package egoist.sim.harness;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Renumbering;
import java.util.Arrays;

/**
 * Converts between two numberings of the peers, for experiments in which each peer of a scenario runs as a real node.
 * The scenario numbers the peers from 0. Each node uses its own <em>local ids</em> instead, in which the node itself is
 * always 0. For example, the node with scenario id 2 gives the peers 0, 1, 2 and 3 the local ids 1, 2, 0 and 3.
 * Negative ids, such as the bootstrap server's, do not belong to peers and never change.
 *
 * <p>This conversion keeps the other peers in their order. With the same random numbers, a node therefore picks the
 * same peers from a sorted list as the simulator does.
 *
 * @param self the node's id in the scenario; if it is 0, both numberings are the same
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
        return Renumbering.wiring(wiring, this::toScenario);
    }

    public Wiring toLocal(Wiring wiring) {
        return Renumbering.wiring(wiring, this::toLocal);
    }

    /** Converts an overlay. The result has {@code size} ids, which must include all that have links. */
    public Overlay toScenario(Overlay overlay, int size) {
        return new Renumbering(this::toScenario, size).overlay(overlay);
    }

    /** Returns the number of scenario ids that covers this many local ids. */
    public int scenarioSize(int localSize) {
        return Math.max(localSize, self + 1);
    }
}
