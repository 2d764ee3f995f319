package egoist.sim.experiment;

import egoist.sim.sweep.Point;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Identifies one simulation within an experiment: one neighbour selection policy, with one random seed and one
 * combination of settings, such as the number of peers and the number of links per peer. A simulation is the unit of
 * work that is scheduled, stored and resumed.
 *
 * <p>This record is serializable, because the simulation may run on another machine.
 *
 * @param index its position in the experiment, from 0; results are always reported in this order
 * @param point the values of the further settings that the scenario varies
 * @param peers the number of peers n
 * @param metric the name of the metric
 * @param degree k, the number of links per peer
 * @param policy the index of the policy in the scenario's list
 * @param label the policy's label in tables and files
 * @param seed the number of the repetition, from 0; simulations with equal {@code point}, {@code peers} and
 *     {@code seed} share one network
 */
public record Simulation(
        int index, Point point, int peers, String metric, int degree, int policy, String label, int seed)
        implements Serializable {
    /** The number of peers up to which the links of a full mesh are always written. */
    static final int MAX_LISTED_MESH = 100;

    /**
     * Returns this simulation's parameters, such as policy, k and seed, keyed by the names that conditions in
     * {@code where} and {@code --only} use.
     */
    public Map<String, String> names() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put("policy", label);
        names.put("k", Integer.toString(degree));
        names.put("n", Integer.toString(peers));
        names.put("metric", metric);
        names.put("seed", Integer.toString(seed));
        names.putAll(point.values());
        return names;
    }

    /**
     * Returns a condition that selects only this simulation: {@code policy=best-response,k=3,n=50,metric=delay,seed=4}.
     */
    public String condition() {
        StringBuilder text = new StringBuilder();
        names().forEach((name, value) -> {
            boolean plain = value.matches("[A-Za-z0-9._-]+");
            String quote = plain ? "" : value.contains("\"") ? "'" : "\"";
            text.append(text.isEmpty() ? "" : ",")
                    .append(name.matches("[A-Za-z_][A-Za-z0-9_.\\-\\[\\]]*") ? name : "'" + name + "'");
            text.append('=').append(quote).append(value).append(quote);
        });
        return text.toString();
    }

    /** Returns the simulation's name in messages: {@code best-response k=3 n=50 delay seed 4}. */
    @Override
    public String toString() {
        String where = point.toString();
        return label + " k=" + degree + " n=" + peers + " " + metric + " seed " + seed
                + (where.isEmpty() ? "" : " (" + where + ")");
    }

    /**
     * Returns whether {@code wirings.csv} lists this simulation's links even if they form a full mesh: if it is small,
     * or if k asks for one.
     */
    public boolean listsFullMesh() {
        return peers <= MAX_LISTED_MESH || degree >= peers - 1;
    }
}
