package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The launcher has its own list of what each module is built from, which must agree with the poms. */
@Tag("slow")
class LauncherModulesTest extends LauncherFixture {
    private static final Pattern OWN_NAME = Pattern.compile("</parent>\\s*(<artifactId>.*)");

    /** Returns whether a module is another one, or depends on it by the project's poms. */
    private static boolean buildsOn(String module, String lower) throws IOException {
        if (module.equals(lower)) {
            return true;
        }
        for (String other : Modules.all()) {
            String name = OWN_NAME.matcher(pom(other))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            if (!other.equals(module) && pom(module).contains(name) && buildsOn(other, lower)) {
                return true;
            }
        }
        return false;
    }

    private static String pom(String module) throws IOException {
        return Files.readString(ROOT.resolve(module).resolve("pom.xml"));
    }

    /** Changes a module's sources, builds all programs, and returns the modules that the mock had to compile. */
    private List<String> compiledAfterChanging(String module) throws Exception {
        Files.writeString(project.resolve(module).resolve("src/main/Changed.java"), module);
        Path compiled = Files.writeString(project.resolve("compiled"), "");
        assertEquals(
                0, shell("project/egoist sim && project/egoist --live-jars").code());
        return Files.readAllLines(compiled).stream().sorted().toList();
    }

    @Test
    void aChangeCompilesItsModuleAndThoseAboveIt() throws Exception {
        List<String> modules = new ArrayList<>();
        for (String module : Modules.all()) {
            if (buildsOn("sim/live", module)) {
                modules.add(module);
                Files.createDirectories(project.resolve(module).resolve("src/main"));
            }
        }
        script(project.resolve("mvnw"), """
            while [ "$1" != -pl ]; do shift; done
            echo jar >"$2/target/egoist-$(basename "$2").jar"
            for module in %s; do
              if [ -d $module/target/quick ] && [ ! -f $module/target/quick/A.class ]; then
                touch $module/target/quick/A.class && echo $module >>compiled
              fi
            done
            """.formatted(String.join(" ", modules)));
        for (String changed : modules) {
            List<String> above = new ArrayList<>();
            for (String module : modules) {
                if (buildsOn(module, changed)) {
                    above.add(module);
                }
            }
            assertEquals(above.stream().sorted().toList(), compiledAfterChanging(changed), changed);
        }
    }
}
