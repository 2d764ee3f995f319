package egoist.sim.report.figure;

import egoist.sim.report.Interval;
import egoist.sim.report.Treatment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The means of one result, such as the path cost or a delivery time, with the words that name it. Curves, heat maps and
 * tables of means are all built from this type, whichever file or ranking the values come from.
 *
 * @param id the start of the ids of its charts, such as {@code cost}
 */
public record ResultSeries(String id, Names names, List<Value> values) {
    /**
     * @param caption one or two sentences on how to read the values
     * @param label the title in lower case, with the unit
     */
    public record Names(String title, String caption, String label) {}

    /**
     * The mean of one policy in one setting.
     *
     * @param curve the policy, or the group, application or class of messages if the series tells these apart
     */
    public record Value(String curve, Treatment treatment, Interval mean, Remark remark) {}

    /** Returns the means of a series that has one for each treatment. */
    public Map<Treatment, Interval> means() {
        Map<Treatment, Interval> means = new HashMap<>();
        values.forEach(value -> means.put(value.treatment, value.mean));
        return means;
    }

    /** Returns the part of the series that belongs to some treatments. */
    ResultSeries only(Collection<Treatment> treatments) {
        Set<Treatment> wanted = Set.copyOf(treatments);
        return new ResultSeries(
                id,
                names,
                values.stream()
                        .filter(value -> wanted.contains(value.treatment))
                        .toList());
    }

    /** Returns the values of each curve, in the order of their first appearance. */
    Map<String, List<Value>> curves() {
        return Figures.groups(values, Value::curve);
    }
}
