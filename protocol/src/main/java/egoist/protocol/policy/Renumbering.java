package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Translates the peer ids in a policy's input or result from one numbering to another, for lists of peers, arrays
 * indexed by id, and graphs. This is needed where the same peer has two ids. For example, a simulated peer that knows
 * only a few others numbers them from 0 to keep its arrays small, while the simulator numbers all peers globally.
 *
 * @param ids gives each old id a different new one
 * @param size one more than the greatest new id
 */
public record Renumbering(IntUnaryOperator ids, int size) {
    /** Converts ids, and keeps their order. */
    public int[] list(int[] peers) {
        return Arrays.stream(peers).map(ids).toArray();
    }

    /** Converts ids, and sorts them. */
    public int[] set(int[] peers) {
        return Arrays.stream(peers).map(ids).sorted().toArray();
    }

    /** Converts an array that has a value for each id. */
    public int[] byId(int[] values, int missing) {
        int[] moved = new int[size];
        Arrays.fill(moved, missing);
        for (int id = 0; id < values.length; id++) {
            moved[ids.applyAsInt(id)] = values[id];
        }
        return moved;
    }

    public Overlay overlay(Overlay overlay) {
        Overlay converted = new Overlay(size, Math.max(1, overlay.maxRoom()));
        addLinks(overlay, converted);
        return converted;
    }

    /** Adds the links of an overlay to one that has the new ids. */
    public void addLinks(Overlay overlay, Overlay converted) {
        for (int from = 0; from < overlay.peers(); from++) {
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                converted.add(ids.applyAsInt(from), ids.applyAsInt(overlay.targets()[link]), overlay.costs()[link]);
            }
        }
    }

    /** Converts a problem. The policy's memory needs no conversion, because the policy sees only the new ids. */
    public WiringProblem problem(WiringProblem problem) {
        boolean brief = problem.isBrief();
        int[] weights = problem.weights();
        int[] candidates = problem.candidates();
        return new WiringProblem(
                        new Chooser(
                                ids.applyAsInt(problem.self()),
                                problem.degree(),
                                problem.algebra(),
                                weights == null ? null : byId(weights, 0),
                                problem.ties()),
                        new Surroundings.Given(
                                brief ? new Overlay(0, 1) : overlay(problem.overlay()),
                                brief ? new int[0] : byId(problem.linkCosts(), PathAlgebra.NO_LINK),
                                set(problem.members()),
                                list(problem.ring()),
                                candidates == null ? null : set(candidates)),
                        wiring(problem.current(), ids),
                        problem.seed(),
                        problem.memory())
                .with(problem.observations().renumbered(this));
    }

    public static Wiring wiring(Wiring wiring, IntUnaryOperator ids) {
        int[] donated = IntStream.range(0, wiring.size())
                .filter(wiring::donated)
                .map(wiring::neighbour)
                .map(ids)
                .toArray();
        return Wiring.of(Arrays.stream(wiring.toArray()).map(ids).toArray(), donated);
    }
}
