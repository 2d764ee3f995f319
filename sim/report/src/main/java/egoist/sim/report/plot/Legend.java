package egoist.sim.report.plot;

import egoist.sim.report.Paragraphs;
import egoist.sim.report.figure.Marker;
import egoist.sim.report.figure.PolicyStyle;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Draws the title of a chart, its footnotes, and the legend that explains its colours, dashes and markers. */
final class Legend {
    private static final int FOOTNOTE_SIZE = 10;

    static final int TITLE = 30;
    static final int ROW = 19;
    static final Color INK = new Color(0x22272e);
    static final Color MUTED = new Color(0x66707c);
    private static final int SAMPLE = 34;
    private static final int GAP = 16;
    private static final int FONT_SIZE = 12;

    /** One entry of a legend. {@code stroke} and {@code marker} are null for a filled area. */
    record Entry(
            String name,
            Color color,
            Hatch hatch,
            @Nullable BasicStroke stroke,
            @Nullable Marker marker) {
        Entry(String name, Color color, @Nullable BasicStroke stroke, @Nullable Marker marker) {
            this(name, color, Hatch.NONE, stroke, marker);
        }

        double width() {
            return SAMPLE + 6 + Fonts.width(name, FONT_SIZE) + GAP;
        }
    }

    private Legend() {}

    /** Returns the style of a policy, also of one that is missing from the summary of an interrupted run. */
    static PolicyStyle style(Map<String, PolicyStyle> styles, String policy) {
        PolicyStyle style = styles.get(policy);
        return style == null ? PolicyStyle.of(policy, List.copyOf(styles.keySet())) : style;
    }

    /** Returns the legend entry of a policy, with its colour, dash pattern and marker. */
    static Entry entry(String policy, PolicyStyle style) {
        return new Entry(policy, Color.decode(style.color()), stroke(style), style.marker());
    }

    static BasicStroke stroke(PolicyStyle style) {
        float[] dash = new float[style.dash().size()];
        for (int i = 0; i < dash.length; i++) {
            dash[i] = style.dash().get(i);
        }
        return new BasicStroke(
                style.width(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1f, dash.length == 0 ? null : dash, 0f);
    }

    /** Draws the title of an image or panel in a strip that is {@link #TITLE} pixels high. */
    static void title(Graphics2D graphics, String title, int width) {
        graphics.setColor(INK);
        Fonts.center(graphics, title, 15, width / 2.0, 20, width - 10);
    }

    static int height(List<Entry> entries, int width) {
        return ROW * rows(entries, width).size() + 4;
    }

    /** Draws the legend, wrapping its entries into as many rows as needed. */
    static void paint(Graphics2D graphics, List<Entry> entries, int width) {
        double middle = ROW / 2.0;
        for (List<Entry> row : rows(entries, width)) {
            double x =
                    Math.max(2, (width - row.stream().mapToDouble(Entry::width).sum() + GAP) / 2);
            for (Entry entry : row) {
                sample(graphics, entry, x, middle);
                graphics.setColor(INK);
                Fonts.write(graphics, entry.name, FONT_SIZE, x + SAMPLE + 6, middle + 4.5);
                x += entry.width();
            }
            middle += ROW;
        }
    }

    private static List<List<Entry>> rows(List<Entry> entries, int width) {
        List<List<Entry>> rows = new ArrayList<>();
        double used = Double.POSITIVE_INFINITY;
        for (Entry entry : entries) {
            if (used + entry.width() > width) {
                rows.add(new ArrayList<>());
                used = 0;
            }
            rows.get(rows.size() - 1).add(entry);
            used += entry.width();
        }
        return rows;
    }

    private static void sample(Graphics2D graphics, Entry entry, double x, double middle) {
        graphics.setColor(entry.color);
        if (entry.stroke == null) {
            entry.hatch.fill(graphics, new Rectangle2D.Double(x + SAMPLE - 14, middle - 7, 14, 14), entry.color);
        } else {
            graphics.setStroke(entry.stroke);
            graphics.draw(new Line2D.Double(x, middle, x + SAMPLE, middle));
        }
        if (entry.marker != null) {
            graphics.fill(entry.marker.at(x + SAMPLE / 2.0, middle, 4.5));
        }
    }

    /** Writes the explanations of a drawing's marks along its lower edge, and returns the height that they take. */
    static int paintFootnote(Graphics2D graphics, List<String> parts, int width, int height) {
        List<String> lines = parts.isEmpty()
                ? List.of()
                : Paragraphs.wrapped(List.of(String.join("; ", parts)), (int)
                                ((width - 16) / Fonts.width("a", FOOTNOTE_SIZE)))
                        .lines()
                        .map(String::strip)
                        .toList();
        int line = FOOTNOTE_SIZE + 2;
        graphics.setColor(MUTED);
        for (int i = 0; i < lines.size(); i++) {
            Fonts.write(graphics, lines.get(i), FOOTNOTE_SIZE, 8, height - 4 - (lines.size() - 1 - i) * line);
        }
        return lines.size() * line;
    }
}
