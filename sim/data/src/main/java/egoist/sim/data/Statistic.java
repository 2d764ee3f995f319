package egoist.sim.data;

/** The ways to combine repeated measurements between the same two network nodes into one value. */
public enum Statistic {
    MEDIAN,
    MINIMUM,
    MEAN
}
