package egoist.sim.run;

import egoist.cli.UserError;
import egoist.config.Nearest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the example scenario files that come with Egoist, so that a command can refer to one by a name such as
 * {@code quickstart}.
 *
 * @param home the checkout or installation directory, which contains the folder {@code scenarios}
 */
public record ShippedScenarios(Path home) {
    private static final String SUFFIX = ".yaml";

    /** The scenarios in this folder need the files beside them, so they cannot be copied alone or run by name. */
    private static final String EXAMPLES = "examples";

    /** Returns the scenarios of the installation that this program was started from. */
    public static ShippedScenarios here() {
        return new ShippedScenarios(Path.of(System.getProperty("egoist.home", ".")));
    }

    public Path folder() {
        return home.resolve("scenarios");
    }

    /** Returns the scenario files, also those in the folders by subject, sorted by path. */
    public List<Path> files() {
        try (Stream<Path> files = Files.walk(folder(), 2, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(path -> path.toString().endsWith(SUFFIX))
                    .filter(path -> !path.startsWith(folder().resolve(EXAMPLES)))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new UserError("there is no folder " + folder() + " of scenarios; start egoist with its launcher", e);
        }
    }

    /** Returns the scenario names, without folder and suffix, in alphabetical order. */
    public List<String> names() {
        return files().stream().map(ShippedScenarios::name).sorted().toList();
    }

    private static String name(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    /** Returns the file of the scenario with that name, in whichever folder it lies. */
    public Optional<Path> named(String name) {
        return files().stream().filter(file -> name(file).equals(name)).findFirst();
    }

    /**
     * Resolves a command's scenario argument: to the user's file if it exists, otherwise to a shipped scenario with
     * that path or name.
     */
    public Path find(Path given) {
        if ((Files.exists(given) && !Files.isDirectory(given)) || !Files.isDirectory(folder())) {
            return given;
        }
        List<Path> places = List.of(home.resolve(given), folder().resolve(given), folder().resolve(given + SUFFIX));
        Optional<Path> shipped = places.stream()
                .filter(Files::isRegularFile)
                .findFirst()
                .or(() -> given.getParent() == null ? named(name(given)) : Optional.empty());
        if (shipped.isEmpty() && !given.isAbsolute() && Files.notExists(given)) {
            Nearest.of(given.toString(), names()).ifPresent(near -> {
                throw new UserError(
                        "there is no file and no shipped scenario '" + given + "'; did you mean '" + near + "'?");
            });
        }
        return shipped.orElse(given);
    }
}
