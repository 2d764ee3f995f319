package egoist.sim.report.plot;

import de.erichseifert.vectorgraphics2d.Processors;
import de.erichseifert.vectorgraphics2d.VectorGraphics2D;
import de.erichseifert.vectorgraphics2d.intermediate.CommandSequence;
import de.erichseifert.vectorgraphics2d.util.PageSize;
import egoist.protocol.parameter.RefusalException;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * An image with one or more charts, which can be saved as PNG, SVG or PDF. An implementation gives the size in pixels,
 * and paints the content with Java 2D.
 */
interface Picture {
    /** PNG pixels per typographic point in images for print, which gives 300 dpi. */
    double PIXELS_PER_POINT = 300 / 72.0;

    int width();

    int height();

    /** Returns the medium that the image is sized for. */
    Size size();

    void paint(Graphics2D graphics);

    /** Writes the image in the given format. */
    default void save(OutputStream out, PlotFiles.Format format) throws IOException {
        switch (format) {
            case PDF -> PdfFile.write(this, out);
            case SVG -> out.write(svg().getBytes(StandardCharsets.UTF_8));
            case PNG -> savePixels(out);
            case GRAPHML -> throw new RefusalException("GraphML holds links, not pictures");
        }
    }

    private String svg() throws IOException {
        VectorGraphics2D graphics = new VectorGraphics2D();
        paint(graphics);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandSequence commands = graphics.getCommands();
        Processors.get("svg")
                .getDocument(commands, new PageSize(width(), height()))
                .writeTo(out);
        String text = out.toString(StandardCharsets.UTF_8)
                .replace(
                        "font-family:&quot;Liberation Sans&quot;",
                        "font-family:Liberation Sans,Arial,Helvetica,sans-serif");
        // The SVG library does not write this font size into the file, because the library assumes that viewers use
        // that size by default.
        text = text.replaceFirst("<svg ", "<svg font-size=\"12px\" ");
        return size() == Size.SCREEN
                ? text
                : text.replaceFirst("height=\"[0-9.]+px\"", "height=\"" + height() * size().scale() + "pt\"")
                        .replaceFirst("width=\"[0-9.]+px\"", "width=\"" + width() * size().scale() + "pt\"");
    }

    private void savePixels(OutputStream out) throws IOException {
        double scale = size() == Size.SCREEN ? 1 : size().scale() * PIXELS_PER_POINT;
        BufferedImage image = new BufferedImage(
                (int) Math.round(width() * scale), (int) Math.round(height() * scale), BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        graphics.addRenderingHints(Map.of(
                RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON,
                RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON,
                RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE));
        // The scaled picture may cover only a part of the last row of pixels, which would stay grey.
        graphics.setBackground(Color.WHITE);
        graphics.clearRect(0, 0, image.getWidth(), image.getHeight());
        graphics.scale(scale, scale);
        paint(graphics);
        graphics.dispose();
        // Given a plain stream, ImageIO would buffer the image in a temporary file.
        try (ImageOutputStream buffered = new MemoryCacheImageOutputStream(out)) {
            if (!ImageIO.write(image, "png", buffered)) {
                throw new IOException("this Java cannot write PNG files");
            }
        }
    }
}
