package egoist.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the manual of the clone; {@link ArchiveIT} checks that of the archive. */
class ManualIT {
    private static final Path RELEASES = Path.of(".github/CONTRIBUTING.md");

    /** Thirteen of the pages are the short READMEs of modules. */
    private static final int MAX_PAGES = 87;

    /** Matches the pages, whose links are checked instead, the samples of users' files, and the site's generator. */
    private static final Pattern UNCHECKED_FILE = Pattern.compile(".*\\.md|.*/src/test/resources/.*|\\.github/site");

    private static final Pattern COMMENT = Pattern.compile("(?m)(^\\s*/?\\*|// ).*");

    /** Markdown files that only the archive or a library's jar contains. */
    private static final List<String> BUILT_FILES = List.of(Manual.ARCHIVE_CONTENTS.toString(), "META-INF/LICENSE.md");

    private final Manual manual = new Manual(Path.of("../..").toAbsolutePath().normalize());

    @Test
    void noLinkOrAnchorIsBroken() throws IOException {
        assertTrue(manual.pages().size() > 50, manual.pages().toString());
        assertEquals(List.of(), manual.brokenLinks());
    }

    @Test
    void theTableOfContentsListsEveryPageOnce() throws IOException {
        List<Path> listed = new ArrayList<>(List.of(Manual.CONTENTS));
        listed.addAll(manual.targets(Manual.CONTENTS));
        List<Path> unlisted = new ArrayList<>(manual.pages());
        unlisted.removeIf(listed::remove);
        assertEquals(List.of(), unlisted, "missing from " + Manual.CONTENTS);
        assertEquals(List.of(), listed, "listed twice, or not a page");
        assertTrue(manual.links(Path.of("README.md")).contains(Manual.CONTENTS.toString()));
    }

    @Test
    void theManualStaysWithinItsLimitOfPages() throws IOException {
        int pages = manual.pages().size();
        assertTrue(pages <= MAX_PAGES, pages + " pages: merge some");
    }

    @Test
    void noMessageScriptOrCommentNamesAMissingPage() throws IOException, InterruptedException {
        List<String> missing = new ArrayList<>();
        for (String file : trackedFiles()) {
            Path path = manual.root().resolve(file);
            if (UNCHECKED_FILE.matcher(file).matches() || !Files.isRegularFile(path)) {
                continue;
            }
            String text = Files.readString(path, StandardCharsets.ISO_8859_1); // also decodes images
            if (file.matches(".*/src/test/.*\\.java")) {
                // The code of a test names made-up files, and fails by itself if it reads a missing page.
                text = COMMENT.matcher(text).results().map(MatchResult::group).collect(Collectors.joining("\n"));
            }
            if (text.contains(".md")) {
                manual.missingPages(text).stream()
                        .filter(page -> BUILT_FILES.stream().noneMatch(page::endsWith))
                        .forEach(page -> missing.add(file + ": " + page));
            }
        }
        assertEquals(List.of(), missing);
    }

    private List<String> trackedFiles() throws IOException, InterruptedException {
        assumeTrue(Files.exists(manual.root().resolve(".git")), "not a clone");
        Process git = new ProcessBuilder("git", "ls-files", "-z")
                .directory(manual.root().toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, git.waitFor(), output);
        return List.of(output.split("\0"));
    }

    @Test
    void onlyOnePageNamesTheCommitsOfReleases() throws IOException {
        List<String> commits = Pattern.compile("`([0-9a-f]{7})`")
                .matcher(manual.prose(RELEASES))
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
        assertEquals(List.of(RELEASES), naming);
    }

    @Test
    void theCheckFindsMissingFilesAndHeadings(@TempDir Path folder) throws IOException {
        for (Path page : manual.pages()) {
            Files.createDirectories(folder.resolve(page).getParent());
        }
        Files.writeString(folder.resolve("sim/a.md"), "# One `page`\n\n```sh\n# comment\n```\n");
        Files.writeString(folder.resolve("README.md"), "[a](sim/a.md#one-page) [b](sim/b.md) [c](sim/a.md#comment)\n");
        assertEquals(List.of("README.md: sim/b.md", "README.md: sim/a.md#comment"), new Manual(folder).brokenLinks());
        assertEquals(
                List.of("node/a.md", "b.md", "sim/a.md#comment"),
                new Manual(folder)
                        .missingPages("See a.md, ../sim/a.md#one-page, *.md, node/a.md, b.md and sim/a.md#comment."));
    }
}
