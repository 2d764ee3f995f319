package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.Sweep;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All cells of a sweep: a scenario for every point of its axes, and the condition that thins them out.
 *
 * @param scenarios by point, in the order of the axes
 */
public record Grid(Map<Point, Scenario> scenarios, Condition where) {
    public Grid {
        scenarios = Collections.unmodifiableMap(new LinkedHashMap<>(scenarios));
    }

    /** What policies are compared in: point, metric, n and k. */
    public record Setting(Point point, int peers, String metric, int degree) {
        public static Setting of(Cell cell) {
            return new Setting(cell.point(), cell.peers(), cell.metric(), cell.degree());
        }
    }

    private record Twin(Point point, int peers, String metric, int policy, int links, boolean uneven, int seed) {}

    public static Grid of(Sweep sweep) {
        return new Grid(sweep.scenarios(), sweep.base().where());
    }

    public static Grid of(Scenario scenario) {
        return new Grid(Map.of(Point.NONE, scenario), Condition.ALL);
    }

    /** The scenario a cell belongs to. */
    public Scenario scenario(Cell cell) {
        Scenario scenario = scenarios.get(cell.point());
        if (scenario == null) {
            throw new IllegalArgumentException("no such point of the sweep: " + cell.point());
        }
        return scenario;
    }

    /** All cells: by point, n, metric and k as tables are read, then by policy, then by seed. */
    public List<Cell> cells() {
        return cells(Map.of());
    }

    /** @param seeds number of replications where it is another than the scenario's */
    public List<Cell> cells(Map<Setting, Integer> seeds) {
        List<Cell> cells = new ArrayList<>();
        scenarios.forEach((point, scenario) -> {
            for (int n : scenario.peers()) {
                for (Scenario.Chosen<Metric> metric : scenario.metrics()) {
                    for (int degree : scenario.degrees()) {
                        Setting setting = new Setting(point, n, metric.name(), degree);
                        add(setting, scenario, seeds.getOrDefault(setting, scenario.seeds()), cells);
                    }
                }
            }
        });
        return cells;
    }

    private void add(Setting setting, Scenario scenario, int seeds, List<Cell> cells) {
        for (int policy = 0; policy < scenario.policies().size(); policy++) {
            String label = scenario.policies().get(policy).label();
            for (int seed = 0; seed < seeds; seed++) {
                Cell cell = new Cell(
                        cells.size(),
                        setting.point(),
                        setting.peers(),
                        setting.metric(),
                        setting.degree(),
                        policy,
                        label,
                        seed);
                if (where.holds(cell.names())) {
                    cells.add(cell);
                }
            }
        }
    }

    /** The same cells under new numbers, from 0. */
    public static List<Cell> renumbered(List<Cell> cells) {
        List<Cell> renumbered = new ArrayList<>();
        for (Cell cell : cells) {
            renumbered.add(new Cell(
                    renumbered.size(),
                    cell.point(),
                    cell.peers(),
                    cell.metric(),
                    cell.degree(),
                    cell.policy(),
                    cell.label(),
                    cell.seed()));
        }
        return renumbered;
    }

    /** For each cell the first cell that is bound to have the same outcome because its policy ignores k; mostly itself. */
    public int[] twins(List<Cell> cells) {
        Map<Twin, Integer> first = new HashMap<>();
        int[] twins = new int[cells.size()];
        for (Cell cell : cells) {
            // Newcomers open k links even in a full mesh.
            int links = scenario(cell).game().newcomers() > 0 ? cell.degree() : links(cell);
            Twin twin = new Twin(
                    cell.point(), cell.peers(), cell.metric(), cell.policy(), links, hasUnevenLinks(cell), cell.seed());
            Integer earlier = first.putIfAbsent(twin, cell.index());
            twins[cell.index()] = earlier == null ? cell.index() : earlier;
        }
        return twins;
    }

    /** How many links a peer of the cell really has: k, unless its policy ignores that. */
    public int links(Cell cell) {
        WiringPolicy policy = scenario(cell).policies().get(cell.policy()).made();
        return policy.degree(cell.degree(), cell.peers());
    }

    /** Whether every other peer opens one link more than {@link #links}, to use an odd k with links used both ways. */
    public boolean hasUnevenLinks(Cell cell) {
        WiringPolicy policy = scenario(cell).policies().get(cell.policy()).made();
        return policy.degree(cell.degree(), cell.peers(), 1) != links(cell);
    }
}
