package egoist.sim.report.plot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that labels in any alphabet work in file names and in LaTeX. */
@Tag("slow")
class LabelsInFilesTest {
    private static final Path PDFLATEX = Path.of("/usr/bin/pdflatex");
    private static final List<String> LABELS = List.of(
            "α",
            "β",
            "最短",
            "最长",
            "Москва",
            "a b",
            "a-b",
            "A-B",
            "[12] regular",
            "*star",
            "the \"best\"",
            "🚀",
            "ε ≤ 5 % ± 1 → ∞",
            "a---b",
            "\\input{x}",
            "é".repeat(60));

    /** No font has these two code points, which Unicode keeps unassigned. */
    @Test
    void aLetterThatNoFontHasIsDrawnAsItsCode() {
        Fonts.load();
        assertArrayEquals(drawn("a<U+FDD0>"), drawn("a" + Character.toString(0xFDD0)));
        assertEquals(Fonts.width("<U+FDD1>", 12), Fonts.width(Character.toString(0xFDD1), 12));
    }

    private static int[] drawn(String text) {
        BufferedImage image = new BufferedImage(100, 20, BufferedImage.TYPE_INT_RGB);
        Fonts.write(image.createGraphics(), text, 12, 0, 15);
        return image.getRGB(0, 0, 100, 20, null, 0, 100);
    }

    @Test
    void fileNamesAreDistinctAndAscii() {
        FileNames names = new FileNames();
        List<String> files = LABELS.stream()
                .map(label -> names.unique(PlotSettings.fileName("links", Map.of("policy", label))))
                .toList();
        assertEquals(
                LABELS.size(),
                files.stream()
                        .map(file -> file.toLowerCase(Locale.ROOT))
                        .distinct()
                        .count());
        files.forEach(file -> assertTrue(file.matches("[A-Za-z0-9._-]{1,240}"), file));
        assertTrue(files.contains("links.a-b"), "names of ASCII labels stay as they were");
    }

    @Test
    void lettersBecomeCommands() {
        assertEquals("Z\\\"{u}rich \\v{C}\\c{c} $\\alpha$$\\mathrm{\\Omega}$", LatexText.of("Zürich Čç αΩ"));
        assertEquals("\\textless{}U+4E2D\\textgreater{}", LatexText.of("中"));
    }

    @Test
    void pdfLatexCompilesEveryLabelWithoutPackages(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(PDFLATEX), "pdflatex is not installed");
        // TeX would first have to generate a font for the dollar sign, in the user's home.
        Stream<String> characters =
                IntStream.range(' ', 0x400).filter(each -> each != '$').mapToObj(Character::toString);
        String rows = Stream.concat(LABELS.stream(), characters)
                .map(label -> LatexText.of(label) + " & \\textbf{" + LatexText.of(label) + "} \\\\\n")
                .collect(Collectors.joining());
        Files.writeString(
                folder.resolve("paper.tex"),
                "\\documentclass{article}\\begin{document}\\begin{tabular}{ll}\n" + rows
                        + "\\end{tabular}\\end{document}\n",
                StandardCharsets.US_ASCII);
        Path log = folder.resolve("output.txt");
        int code = new ProcessBuilder(PDFLATEX.toString(), "-interaction=nonstopmode", "-halt-on-error", "paper.tex")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertEquals(0, code, Files.readString(log, StandardCharsets.ISO_8859_1));
        assertFalse(Files.readString(folder.resolve("paper.log"), StandardCharsets.ISO_8859_1)
                .contains("Missing character"));
    }
}
