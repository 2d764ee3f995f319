package egoist.sim;

import egoist.sim.cli.SimCli;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds command lines that run the simulator under test in a process of its own. */
public final class SimProcess {
    private SimProcess() {}

    /** Returns a modifiable command line. Its JVM options minimize the CPU time of a short run. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                SimCli.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
