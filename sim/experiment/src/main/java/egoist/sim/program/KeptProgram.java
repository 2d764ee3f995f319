package egoist.sim.program;

import egoist.config.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Identifies a user's script or Java program that an experiment has run, such as a neighbour selection policy, by its
 * file paths, hashes and versions. This record is saved with the experiment's results, so that a later repetition of
 * the experiment can tell whether the program has changed.
 *
 * @param name path of the program as written in the scenario
 * @param type name of its class, or empty
 * @param files absolute paths of its files, the main file first
 * @param identity hashes and versions that determine its results; see {@link egoist.config.UserProgram}
 * @param facts further details for the manifest; see {@link egoist.config.UserProgram}
 */
public record KeptProgram(
        String name, String type, List<Path> files, Map<String, String> identity, Map<String, String> facts) {
    public KeptProgram {
        files = List.copyOf(files);
        identity = Collections.unmodifiableMap(new LinkedHashMap<>(identity));
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    /**
     * Returns whether the program that a scenario names, with its jars or modules, still has the recorded contents.
     */
    boolean matches(Programs.Named named) {
        Path folder = files.get(0).getParent();
        Path now = named.file().getParent();
        if (folder == null || now == null) {
            return false;
        }
        try {
            for (int i = 0; i < files.size(); i++) {
                Path file = i == 0
                        ? named.file()
                        : named.isJava() ? named.jarFiles().get(i - 1) : now.resolve(folder.relativize(files.get(i)));
                if (Files.mismatch(file, files.get(i)) >= 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
