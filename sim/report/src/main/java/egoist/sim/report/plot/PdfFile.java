package egoist.sim.report.plot;

import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2D;
import de.rototor.pdfbox.graphics2d.PdfBoxGraphics2DFontTextDrawer;
import java.awt.Font;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.util.Matrix;
import org.jspecify.annotations.Nullable;

/** Writes an image as a one-page PDF file with vector graphics, searchable text and an embedded font. */
final class PdfFile {
    private PdfFile() {}

    static void write(Picture picture, OutputStream out) throws IOException {
        try (PDDocument document = new PDDocument();
                InputStream file = Fonts.open()) {
            document.setDocumentId(0L);
            PDFont font = PDType0Font.load(document, file, true);
            float scale = (float) picture.size().scale();
            PDPage page = new PDPage(new PDRectangle(picture.width() * scale, picture.height() * scale));
            document.addPage(page);
            PdfBoxGraphics2D graphics = new PdfBoxGraphics2D(document, picture.width(), picture.height());
            graphics.setFontTextDrawer(new PdfBoxGraphics2DFontTextDrawer() {
                /**
                 * Returns the embedded PDF font for the bundled font. Returns null for system fonts, so that their
                 * text is drawn as outlines.
                 */
                @Override
                protected @Nullable PDFont mapFont(Font asked, IFontTextDrawerEnv environment) {
                    return Fonts.isOurs(asked) ? font : null;
                }
            });
            picture.paint(graphics);
            graphics.dispose();
            try (PDPageContentStream content = new PDPageContentStream(document, page)) {
                content.transform(Matrix.getScaleInstance(scale, scale));
                content.drawForm(graphics.getXFormObject());
            }
            // Compressed objects would make it a PDF 1.6, of which pdfLaTeX warns. The streams are compressed anyway.
            document.save(out, CompressParameters.NO_COMPRESSION);
        }
    }
}
