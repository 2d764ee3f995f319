package egoist.sim.report.plot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes {@code index.html}, a gallery of the chart images in a folder. The gallery is written when there are too many
 * images to browse by file name.
 */
final class IndexPage {
    static final String FILE = "index.html";

    private IndexPage() {}

    static Path write(Path directory, String title, List<Path> pictures) throws IOException {
        StringBuilder page = new StringBuilder("""
                <!DOCTYPE html>
                <html lang="en">
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="color-scheme" content="light dark">
                <title>TITLE</title>
                <style>
                body { font: 15px/1.4 system-ui, sans-serif; margin: 20px; }
                main { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 400px), 1fr)); gap: 18px; }
                a { overflow-wrap: anywhere; }
                img { display: block; width: 100%; background: #fff; }
                </style>
                <h1>TITLE</h1>
                <main>
                """.replace("TITLE", escapeHtml(title)));
        for (Path picture : pictures) {
            String name = escapeHtml(String.valueOf(picture.getFileName()));
            page.append("<a href=\"").append(name).append("\">");
            if (!name.endsWith(".pdf")) {
                page.append("<img loading=\"lazy\" alt=\"\" src=\"")
                        .append(name)
                        .append("\">");
            }
            page.append(name).append("</a>\n");
        }
        return Files.writeString(directory.resolve(FILE), page.append("</main>\n</html>\n"), StandardCharsets.UTF_8);
    }

    private static String escapeHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
