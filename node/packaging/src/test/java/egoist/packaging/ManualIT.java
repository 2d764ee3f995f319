package egoist.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the manual of the clone; {@link ArchiveIT} checks that of the archive. */
class ManualIT {
    private static final Path COMPATIBILITY = Path.of("protocol/docs/compatibility.md");

    private final Manual manual = new Manual(Path.of("../..").toAbsolutePath().normalize());

    @Test
    void noLinkOrAnchorIsBroken() throws IOException {
        assertTrue(manual.pages().size() > 50, manual.pages().toString());
        assertEquals(List.of(), manual.brokenLinks());
    }

    @Test
    void theTableOfContentsListsEveryPageOnce() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(Manual.CONTENTS));
        for (String link : manual.links(Manual.CONTENTS)) {
            listed.add(Manual.CONTENTS.resolveSibling(link).normalize());
        }
        List<Path> unlisted = new ArrayList<>(manual.pages());
        unlisted.removeIf(listed::remove);
        assertEquals(List.of(), unlisted, "missing from " + Manual.CONTENTS);
        assertEquals(List.of(), listed, "listed twice, or not a page");
        assertTrue(manual.links(Path.of("README.md")).contains(Manual.CONTENTS.toString()));
    }

    @Test
    void onlyTheCompatibilityPageNamesTheCommitsOfReleases() throws IOException {
        List<String> commits = Pattern.compile("`([0-9a-f]{7})`")
                .matcher(manual.prose(COMPATIBILITY))
                .results()
                .map(commit -> commit.group(1))
                .toList();
        assertTrue(commits.size() >= 3, commits.toString());
        List<Path> naming = new ArrayList<>();
        for (Path page : manual.pages()) {
            if (commits.stream().anyMatch(manual.prose(page)::contains)) {
                naming.add(page);
            }
        }
        assertEquals(List.of(COMPATIBILITY), naming);
    }

    @Test
    void theCheckFindsMissingFilesAndHeadings(@TempDir Path folder) throws IOException {
        for (Path page : manual.pages()) {
            Files.createDirectories(folder.resolve(page).getParent());
        }
        Files.writeString(folder.resolve("sim/a.md"), "# One `page`\n\n```sh\n# comment\n```\n");
        Files.writeString(folder.resolve("README.md"), "[a](sim/a.md#one-page) [b](sim/b.md) [c](sim/a.md#comment)\n");
        assertEquals(List.of("README.md: sim/b.md", "README.md: sim/a.md#comment"), new Manual(folder).brokenLinks());
    }
}
