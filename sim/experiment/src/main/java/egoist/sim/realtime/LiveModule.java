package egoist.sim.realtime;

import egoist.cli.UserError;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Loads the optional module that runs scenarios on real sockets (mode {@code live}), and returns its {@link
 * LiveDriver}. It looks on the class path first, and then in the jars that belong to the {@code egoist} launcher
 * script. In a source checkout, the script first builds those jars. All this happens only when mode {@code live} is
 * about to run, so that other commands start faster.
 */
public final class LiveModule {
    private static final AtomicReference<LiveDriver> LOADED = new AtomicReference<>();

    private LiveModule() {}

    /**
     * Returns the driver.
     *
     * @throws UserError if the module is missing or cannot be built
     */
    public static synchronized LiveDriver driver() {
        LiveDriver driver = LOADED.get();
        if (driver == null) {
            ClassLoader own = LiveModule.class.getClassLoader();
            driver = find(own).or(() -> find(new URLClassLoader(jars(), own))).orElseThrow(LiveModule::missing);
            LOADED.set(driver);
        }
        return driver;
    }

    private static Optional<LiveDriver> find(ClassLoader loader) {
        return ServiceLoader.load(LiveDriver.class, loader).findFirst();
    }

    private static UserError missing() {
        return new UserError("mode live needs the module egoist-live: start the run with the launcher 'egoist', or put"
                + " egoist-live.jar and egoist-node.jar on the class path");
    }

    private static URL[] jars() {
        String home = System.getProperty("egoist.home");
        if (home == null || !Files.isRegularFile(Path.of(home, "egoist"))) {
            throw missing();
        }
        try {
            Path lib = Path.of(home, "lib");
            if (Files.isRegularFile(lib.resolve("egoist-live.jar"))) { // an installation, perhaps without a shell
                return new URL[] {
                    lib.resolve("egoist-node.jar").toUri().toURL(),
                    lib.resolve("egoist-live.jar").toUri().toURL()
                };
            }
            Process launcher = new ProcessBuilder("sh", Path.of(home, "egoist").toString(), "--live-jars")
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            launcher.getOutputStream().close();
            String paths = new String(launcher.getInputStream().readAllBytes(), Charset.defaultCharset());
            if (launcher.waitFor() != 0) {
                throw new UserError("mode live needs the module egoist-live, which is missing or could not be built");
            }
            List<URL> jars = new ArrayList<>();
            for (String path : paths.lines().toList()) {
                jars.add(Path.of(home, path).toUri().toURL());
            }
            return jars.toArray(URL[]::new);
        } catch (IOException e) {
            throw new UserError("cannot start " + Path.of(home, "egoist") + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("interrupted", e);
        }
    }
}
