package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;

/** What the numbers of a file measure. */
public enum Quantity {
    /** Delays, kept as one-way microseconds. */
    LATENCY(500, "ms"),
    /** Bandwidths, kept as kbit/s. */
    BANDWIDTH(1_000, "Mbit/s"),
    /** Loads of processors, kept as hundred-thousandths of one. */
    LOAD(1_000, "%");

    private final double shown;
    private final String unit;

    Quantity(double shown, String unit) {
        this.shown = shown;
        this.unit = unit;
    }

    /** The largest value that is kept. */
    int max() {
        return this == BANDWIDTH ? PathAlgebra.MAX_WIDTH : PathAlgebra.MAX_LINK_COST;
    }

    /** What people call the values. */
    String plural() {
        return this == LATENCY ? "delays" : this == BANDWIDTH ? "bandwidths" : "loads";
    }

    /** What a kept value is divided by to be shown to people. */
    double displayFactor() {
        return shown;
    }

    /** The unit people are shown; delays as round trips. */
    String unit() {
        return unit;
    }
}
