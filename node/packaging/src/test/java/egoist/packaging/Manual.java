package egoist.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Markdown pages of a clone or an installation.
 *
 * @param root the top folder
 */
record Manual(Path root) {
    static final Path CONTENTS = Path.of(".github/SUMMARY.md");

    /** The copy of the table of contents at the top of the archive. */
    static final Path ARCHIVE_CONTENTS = Path.of("MANUAL.md");

    private static final List<String> FOLDERS =
            List.of(".github", "benchmarks", "node", "protocol", "scenarios", "sim");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)]+)\\)");

    /** Matches a page's name or path, without leading dots and slashes, and then an optional anchor. */
    private static final Pattern MENTION =
            Pattern.compile("(?<![\\w-])((?:\\.?\\w[\\w-]*/)*\\w[\\w-]*\\.md)\\b(?:#([\\w-]+))?");

    /** Returns the sorted paths of all pages, relative to the root. */
    List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(Path.of("README.md")));
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.walk(root.resolve(folder), 3)) {
                files.map(root::relativize)
                        .filter(file -> file.toString().endsWith(".md"))
                        .filter(file -> !file.toString().matches(".*/(target|src|results)/.*"))
                        .forEach(pages::add);
            }
        }
        return pages.stream().sorted().toList();
    }

    /** Returns the text of a page without its code blocks, in which brackets and number signs are not Markdown. */
    String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(root.resolve(page))).replaceAll("");
    }

    /** Returns the targets of a page's relative links, as written. */
    List<String> links(Path page) throws IOException {
        return LINK.matcher(prose(page)).results().map(link -> link.group(1)).toList();
    }

    /** Returns the pages that a page links to, relative to the root and in the order of the links. */
    List<Path> targets(Path page) throws IOException {
        return links(page).stream()
                .map(link -> page.resolveSibling(link).normalize())
                .toList();
    }

    /** Returns the pages and headings that a text names but that do not exist. A name may omit leading folders. */
    List<String> missingPages(String text) throws IOException {
        List<String> missing = new ArrayList<>();
        for (MatchResult mention : MENTION.matcher(text).results().toList()) {
            String anchor = mention.group(2);
            boolean found = false;
            for (Path page : pages()) {
                found |= page.endsWith(mention.group(1))
                        && (anchor == null || anchors(page).contains(anchor));
            }
            if (!found) {
                missing.add(mention.group());
            }
        }
        return missing;
    }

    /** Returns each link that leads to no file or to no heading, with its page. */
    List<String> brokenLinks() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : links(page)) {
                String[] fileAndAnchor = link.split("#", 2);
                Path target = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
                if (!Files.exists(root.resolve(target))
                        || (fileAndAnchor.length == 2 && !anchors(target).contains(fileAndAnchor[1]))) {
                    broken.add(page + ": " + link);
                }
            }
        }
        return broken;
    }

    /** Returns the anchors that GitHub derives from a page's headings. */
    private List<String> anchors(Path page) throws IOException {
        return prose(page)
                .lines()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\d _-]", "").replace(' ', '-'))
                .toList();
    }
}
