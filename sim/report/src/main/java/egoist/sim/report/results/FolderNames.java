package egoist.sim.report.results;

import egoist.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Derives the name of a result folder from the name of its scenario. Folder names contain only ASCII characters, so
 * that they work in any locale, and other characters become hyphens. If two scenarios would then share a folder, a hash
 * is added to the name of the second.
 */
public final class FolderNames {
    /** The file in a temporary copy of a result folder that holds the path of the original. */
    public static final String ORIGIN = "snapshot-of.txt";

    private static final int HASH_DIGITS = 8;

    private FolderNames() {}

    /**
     * Returns the default results folder of a scenario. The folder is normally named by the scenario's short name (its
     * name reduced to ASCII). If that folder holds the results of another scenario with the
     * same short name, a hash is added to the name. A scenario that already has a folder with a hash keeps that
     * folder.
     */
    public static Path defaultFolder(Path parent, String scenario) {
        Path usual = parent.resolve(shortName(scenario));
        Path hashed = parent.resolve(hashedName(scenario));
        return Files.exists(hashed) || belongsToAnother(usual, scenario) ? hashed : usual;
    }

    /** Returns a file name for a scenario without consulting any folder. It has a hash if the name is not ASCII. */
    public static String fileName(String scenario) {
        return scenario.chars().allMatch(character -> character < 128) ? shortName(scenario) : hashedName(scenario);
    }

    /** Returns the path by which the user knows the results. */
    public static Path shown(ResultFolder results) {
        try {
            return Path.of(Files.readString(results.directory().resolve(ORIGIN)));
        } catch (IOException e) {
            return results.directory(); // The folder is not a temporary copy.
        }
    }

    /** Names a folder beside another: by its last path element, or by its whole path if those are equal. */
    public static String beside(Path folder, Path other) {
        Path last = folder.toAbsolutePath().normalize().getFileName();
        Path otherLast = other.toAbsolutePath().normalize().getFileName();
        return (last == null || otherLast == null || last.equals(otherLast) ? folder : last).toString();
    }

    private static boolean belongsToAnother(Path folder, String scenario) {
        String owner;
        try {
            owner = new ResultFolder(folder).manifest().path("name").asString("");
        } catch (InvalidResultsException e) {
            // A damaged manifest does not say which scenario the folder belongs to, so the folder counts as free and
            // the run replaces the manifest.
            return false;
        }
        return !owner.isEmpty() && !owner.equals(scenario) && shortName(owner).equals(shortName(scenario));
    }

    private static String shortName(String scenario) {
        String name = scenario.replaceAll("[^A-Za-z0-9._-]+", "-");
        return name.isBlank() || name.startsWith(".") ? "scenario" : name;
    }

    private static String hashedName(String scenario) {
        // Commands would read a leading hyphen as an option.
        String name = shortName(scenario).replaceAll("^-+|-+$", "");
        String hash = Sha256.of(scenario.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_DIGITS);
        return (name.isEmpty() ? "scenario" : name) + "_" + hash;
    }
}
