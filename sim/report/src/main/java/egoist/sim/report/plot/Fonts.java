package egoist.sim.report.plot;

import egoist.cli.UserError;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.Graphics2D;
import java.awt.font.FontRenderContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Measures and draws text in a bundled font, so that images are the same on every machine and PDF files can embed the
 * font. Text with characters that the font lacks uses a system font. A character that no font has is
 * written as its code point, such as {@code <U+C11C>}.
 */
final class Fonts {
    private static final String FILE = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
    private static final FontRenderContext CONTEXT = new FontRenderContext(null, true, true);

    private Fonts() {}

    /** Opens the bundled font file. */
    static InputStream open() {
        InputStream file = Fonts.class.getResourceAsStream(FILE);
        if (file == null) {
            throw new IllegalStateException("missing resource " + FILE);
        }
        return file;
    }

    /**
     * Loads the font. Call this before anything else is drawn.
     *
     * @throws UserError if this Java cannot draw text
     */
    static void load() {
        try {
            var unused = Bundled.FONT;
        } catch (LinkageError e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new UserError(
                    "this Java cannot draw text (" + cause.getMessage() + "); install fontconfig, FreeType and a font,"
                            + " on Debian the packages fontconfig and fonts-dejavu-core",
                    e);
        }
    }

    /** Holds the font in a separate class, so that a failure to load it can be caught. */
    private static final class Bundled {
        static final Font FONT = read();

        private static Font read() {
            try {
                try {
                    return create();
                } catch (IOException withoutSystemFonts) {
                    configureAsOnlyFont();
                    return create();
                }
            } catch (IOException | FontFormatException e) {
                throw new IllegalStateException("cannot load " + FILE, e);
            }
        }

        private static Font create() throws IOException, FontFormatException {
            try (InputStream file = open()) {
                return Font.createFont(Font.TRUETYPE_FONT, file);
            }
        }

        /**
         * Registers the bundled font as the only system font. Java's font system does not start without at least one.
         */
        private static void configureAsOnlyFont() throws IOException {
            Path font = Files.createTempFile("egoist-font", ".ttf");
            Path configuration = Files.createTempFile("egoist-font", ".properties");
            font.toFile().deleteOnExit();
            configuration.toFile().deleteOnExit();
            try (InputStream file = open();
                    OutputStream out = Files.newOutputStream(font)) {
                file.transferTo(out);
            }
            Properties properties = new Properties();
            properties.setProperty("version", "1");
            properties.setProperty("sequence.allfonts", "default");
            properties.setProperty("allfonts.default", "bundled");
            properties.setProperty("filename.bundled", font.toString());
            try (OutputStream out = Files.newOutputStream(configuration)) {
                properties.store(out, null);
            }
            System.setProperty("sun.awt.fontconfig", configuration.toString());
        }
    }

    static boolean isOurs(Font font) {
        return font.getFamily().equals(Bundled.FONT.getFamily());
    }

    private static Font font(String text, int size) {
        return Bundled.FONT.canDisplayUpTo(text) < 0
                ? Bundled.FONT.deriveFont((float) size)
                : new Font(Font.SANS_SERIF, Font.PLAIN, size);
    }

    /** Replaces the characters that would be drawn as empty boxes. */
    private static String legible(String text) {
        Font font = font(text, 1);
        return text.codePoints()
                .mapToObj(each ->
                        font.canDisplay(each) ? Character.toString(each) : String.format(Locale.ROOT, "<U+%04X>", each))
                .collect(Collectors.joining());
    }

    static double width(String text, int size) {
        String shown = legible(text);
        return font(shown, size).getStringBounds(shown, CONTEXT).getWidth();
    }

    /** Draws text that starts at x, with its baseline at y. */
    static void write(Graphics2D graphics, String text, int size, double x, double y) {
        if (!text.isEmpty()) {
            String shown = legible(text);
            graphics.setFont(font(shown, size));
            graphics.drawString(shown, (float) x, (float) y);
        }
    }

    /** Draws text that ends at x, with its baseline at y. */
    static void writeTo(Graphics2D graphics, String text, int size, double x, double y) {
        write(graphics, text, size, x - width(text, size), y);
    }

    /** Returns the text, shortened with an ellipsis if it is wider than {@code room} pixels. */
    static String fitting(String text, int size, double room) {
        String shown = text;
        while (shown.length() > 1 && width(shown, size) > room) {
            shown = shown.substring(0, shown.length() - 2) + "…";
        }
        return shown;
    }

    /** Draws text centred on x, shortened if it is wider than {@code room} pixels. */
    static void center(Graphics2D graphics, String text, int size, double x, double y, double room) {
        String shown = fitting(text, size, room);
        write(graphics, shown, size, x - width(shown, size) / 2, y);
    }
}
