package egoist.sim.data;

import egoist.protocol.annotation.Internal;

/**
 * How several measurements of one pair are combined into one value.
 *
 * @hidden
 */
@Internal
public enum Statistic {
    MEDIAN,
    MINIMUM,
    MEAN
}
