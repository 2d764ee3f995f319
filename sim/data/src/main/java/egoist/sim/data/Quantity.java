package egoist.sim.data;

import egoist.protocol.metric.PathAlgebra;

/**
 * The quantity that the numbers in a data file measure: delay, bandwidth or processor load. Each quantity has one unit
 * for storage and one for display.
 */
public enum Quantity {
    /** Delays, stored as one-way microseconds. */
    LATENCY(500, "ms"),
    /** Bandwidths, stored as kbit/s. */
    BANDWIDTH(1_000, "Mbit/s"),
    /** Processor loads, stored as hundred-thousandths of one busy processor. */
    LOAD(1_000, "%");

    private final double displayFactor;
    private final String unit;

    Quantity(double displayFactor, String unit) {
        this.displayFactor = displayFactor;
        this.unit = unit;
    }

    /** Returns the largest value that can be stored. */
    int max() {
        return this == BANDWIDTH ? PathAlgebra.MAX_WIDTH : PathAlgebra.MAX_LINK_COST;
    }

    /** Returns the plural noun for messages. */
    public String plural() {
        return this == LATENCY ? "delays" : this == BANDWIDTH ? "bandwidths" : "loads";
    }

    /** Returns the divisor that converts a stored value to the display unit. */
    public double displayFactor() {
        return displayFactor;
    }

    /** Returns the display unit. Delays are displayed as round trips. */
    String unit() {
        return unit;
    }
}
