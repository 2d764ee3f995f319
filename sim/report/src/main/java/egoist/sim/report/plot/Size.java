package egoist.sim.report.plot;

import java.util.Locale;

/**
 * The sizes in which charts are saved: for a screen, for one column of a paper, or for the full width of a page. Charts
 * are laid out in pixels and scaled down for print, so that their text is about 8 points high.
 */
public enum Size {
    /** For slides and screens, with a title. */
    SCREEN(900, 560, 1),
    /** One column of a two-column paper, 3.5 inches wide. The title is left to the paper's caption. */
    COLUMN(430, 300, 252.0 / 430),
    /** The full width of a two-column paper, 7.16 inches. */
    PAGE(880, 400, 515.5 / 880);

    private final int width;
    private final int height;
    private final double scale;

    Size(int width, int height, double scale) {
        this.width = width;
        this.height = height;
        this.scale = scale;
    }

    int width() {
        return width;
    }

    int height() {
        return height;
    }

    /** Returns the number of typographic points per pixel of a drawing. */
    double scale() {
        return scale;
    }

    /** Returns the name used on the command line, such as {@code column}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
