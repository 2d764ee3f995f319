package egoist.sim;

import egoist.sim.run.ShippedScenarios;
import java.nio.file.Path;
import java.util.List;

/** The project's own scenarios, as tests in the module {@code sim} reach them. */
public final class Shipped {
    private static final ShippedScenarios SCENARIOS = new ShippedScenarios(Path.of(".."));

    private Shipped() {}

    public static List<Path> files() {
        return SCENARIOS.files();
    }

    /** @param name with or without {@code .yaml} */
    public static Path file(String name) {
        return SCENARIOS.find(Path.of(name));
    }
}
