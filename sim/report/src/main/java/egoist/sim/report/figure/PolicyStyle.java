package egoist.sim.report.figure;

import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Trait;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The colour, dash pattern and marker with which charts draw the curve of a neighbour selection policy. A built-in
 * policy has the same dashes and marker in every experiment, so it can be recognized in greyscale print. The ten most
 * common ones keep their colours beside any other built-in policy; the others do unless a similar one is taken. The
 * colours follow the palette of Okabe and Ito, adjusted to show on both white and black.
 *
 * @param color colour as {@code #rrggbb}
 * @param dash lengths of dashes and gaps in pixels; empty for a solid line
 * @param prominent whether the line is thick and drawn on top, as for a user's own policy
 */
public record PolicyStyle(String color, List<Integer> dash, Marker marker, boolean prominent) {
    /** The first four and the grey of the full mesh most often appear together, and so are furthest apart. */
    private static final List<String> COLORS =
            List.of("#d55e00", "#4488ff", "#009e73", "#9933bb", "#c08a00", "#3aa6b9", "#8c6d46", "#5f6fd0", "#c4517a");

    /** The policies with these first styles never give way to another, like those whose profile reserves a colour. */
    private static final int FIRST_COLORS = 4;

    private static final List<List<Integer>> DASHES = List.of(
            List.of(),
            List.of(8, 3),
            List.of(3, 3),
            List.of(10, 3, 2, 3),
            List.of(14, 4),
            List.of(6, 2, 2, 2, 2, 2),
            List.of(2, 5));

    private static final PolicyStyle MESH = new PolicyStyle("#646a70", List.of(5, 5), Marker.FRAME);

    /** Styles for a user's own policies, in colours that no built-in policy has. */
    private static final List<PolicyStyle> OWN = List.of(
            new PolicyStyle("#e6007e", List.of(), Marker.STAR, true),
            new PolicyStyle("#8a3ffc", List.of(14, 4), Marker.DIAMOND, true),
            new PolicyStyle("#3f9b00", List.of(7, 4), Marker.PLUS, true));

    /** Number of markers in general use. The last marker, the frame, is reserved for the full mesh. */
    private static final int MARKERS = Marker.FRAME.ordinal();

    /** Number of combinations of a dash pattern and a marker, and thus of styles that differ in greyscale. */
    private static final int STYLE_COUNT = DASHES.size() * MARKERS;

    /** Creates a style with a line of normal width. */
    PolicyStyle(String color, List<Integer> dash, Marker marker) {
        this(color, dash, marker, false);
    }

    /** Returns the width of the line in pixels. */
    public float width() {
        return prominent ? 3.5f : 2f;
    }

    /** Returns the style of each policy of a run, by label and in the order of the run, then of the curves of records and groups. */
    public static Map<String, PolicyStyle> all(ResultFolder folder) {
        List<String> own = new ArrayList<>();
        folder.manifest().path("own_policies").forEach(label -> own.add(label.asString("")));
        Map<String, PolicyStyle> styles = all(Figures.policies(folder.summary()), own);
        OwnFigures.styles(folder, styles).forEach(styles::putIfAbsent);
        new GroupFigures(GroupSummary.of(folder)).styles(styles).forEach(styles::putIfAbsent);
        return styles;
    }

    /** Returns those styles, and one for each further curve of the ranked result, such as a class of messages. */
    public static Map<String, PolicyStyle> all(ResultFolder folder, RankedSeries ranked) {
        return extended(all(folder), List.copyOf(ranked.policies().keySet()));
    }

    /** @param own the labels of the user's own policies */
    static Map<String, PolicyStyle> all(List<String> policies, List<String> own) {
        Map<String, PolicyStyle> styles = new LinkedHashMap<>();
        for (String policy : policies) {
            int index = own.indexOf(policy);
            PolicyStyle usual = of(policy, policies);
            styles.put(
                    policy,
                    index >= 0 && index < OWN.size()
                            ? OWN.get(index)
                            : new PolicyStyle(usual.color, usual.dash, usual.marker, index >= 0));
        }
        // Own policies choose first, and then the built-in ones in a fixed order, so that colours rarely change between
        // runs.
        List<String> order = new ArrayList<>(policies);
        order.sort(Comparator.comparing((String policy) -> !own.contains(policy))
                .thenComparing(policy -> declared(policy) == PolicyProfile.NO_STYLE)
                .thenComparing(policy ->
                        declared(policy) >= FIRST_COLORS && reserved(policy).isEmpty())
                .thenComparingInt(PolicyStyle::declared));
        // The full mesh stays grey, like its bar in a ranking.
        Palette palette = new Palette(COLORS);
        if (order.removeIf(policy -> MESH.equals(styles.get(policy)))) {
            palette.take(MESH.color);
        }
        for (String policy : order) {
            styles.computeIfPresent(
                    policy,
                    (name, style) ->
                            new PolicyStyle(palette.take(style.color), style.dash, style.marker, style.prominent));
        }
        return styles;
    }

    /**
     * Returns the style of a policy with its preferred colour. The style of a custom label is derived from its hash; if another policy of the
     * run has that style, the next free one is used.
     *
     * @param policies labels of all policies of the run, in order
     */
    public static PolicyStyle of(String policy, List<String> policies) {
        if (PolicyProfile.orOwn(policy).has(Trait.BOUND)) {
            return MESH;
        }
        if (declared(policy) != PolicyProfile.NO_STYLE) {
            PolicyStyle style = styleAt(declared(policy));
            return reserved(policy).isEmpty() ? style : new PolicyStyle(reserved(policy), style.dash, style.marker);
        }
        List<Integer> taken = new ArrayList<>();
        policies.forEach(label -> taken.add(declared(label)));
        for (String label : policies) {
            if (declared(label) == PolicyProfile.NO_STYLE
                    && !PolicyProfile.orOwn(label).has(Trait.BOUND)) {
                int style = free(label, taken);
                if (label.equals(policy)) {
                    return styleAt(style);
                }
                taken.add(style);
            }
        }
        return styleAt(free(policy, taken));
    }

    /** Returns some styles, and a solid one for each further name. Its colour differs from theirs, as far as there are colours. */
    public static Map<String, PolicyStyle> extended(Map<String, PolicyStyle> given, List<String> names) {
        Map<String, PolicyStyle> styles = new LinkedHashMap<>(given);
        Palette palette = new Palette(COLORS);
        given.values().stream().map(PolicyStyle::color).distinct().forEach(palette::take);
        // The further curves share their charts only with each other, which counts when the colours run out.
        Palette further = new Palette(COLORS);
        for (String name : names) {
            PolicyStyle style = styleAt(styles.size());
            styles.computeIfAbsent(
                    name, any -> new PolicyStyle(further.take(palette.take(style.color)), List.of(), style.marker));
        }
        return styles;
    }

    private static int declared(String label) {
        return PolicyProfile.orOwn(label).style();
    }

    private static String reserved(String label) {
        return PolicyProfile.orOwn(label).color();
    }

    private static int free(String label, List<Integer> taken) {
        int style = Math.floorMod(label.hashCode() * 31 + 7, STYLE_COUNT);
        for (int tries = 0; taken.contains(style); tries++) {
            style = tries < STYLE_COUNT ? (style + 1) % STYLE_COUNT : tries;
        }
        return style;
    }

    static PolicyStyle styleAt(int index) {
        List<Integer> dash = new ArrayList<>(DASHES.get(index % DASHES.size()));
        for (int round = 0; round < index / STYLE_COUNT; round++) {
            dash.addAll(List.of(1, 3)); // a dot more each time that all combinations are used up
        }
        return new PolicyStyle(COLORS.get(index % COLORS.size()), List.copyOf(dash), Marker.values()[index % MARKERS]);
    }
}
