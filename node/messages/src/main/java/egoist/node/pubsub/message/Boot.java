package egoist.node.pubsub.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Identifies the machine's current boot and reads its uptime. With both, a restarted node can tell how much time has
 * passed without trusting the wall clock.
 *
 * @param id differs from boot to boot, and between containers whose uptimes differ; empty if the system does not report
 *     it
 * @param uptimeMillis includes sleep, unlike {@link System#nanoTime}; 0 if the system does not report it
 */
public record Boot(String id, LongSupplier uptimeMillis) {
    public static final Boot UNKNOWN = new Boot("", () -> 0);

    /** Returns the boot of this machine, which only Linux reports. */
    public static Boot current() {
        return readUptime() == 0 ? UNKNOWN : new Boot(id(Path.of("/proc")), Boot::readUptime);
    }

    /**
     * Containers share the kernel's boot id, but a time namespace shifts the uptime, and lxcfs counts it from the start of a
     * container. Two such uptimes do not show how much time has passed between them, so they get different ids.
     */
    static String id(Path proc) {
        String id = read(proc.resolve("sys/kernel/random/boot_id"));
        String origin = read(proc.resolve("self/timens_offsets"))
                .lines()
                .filter(line -> line.matches("(boottime|7) .*[1-9].*"))
                .findAny()
                .orElse("");
        if (read(proc.resolve("self/mountinfo")).contains(" /proc/uptime ")) {
            try {
                origin += Files.readSymbolicLink(proc.resolve("self/ns/pid"));
            } catch (IOException e) {
                return "";
            }
        }
        return id.isEmpty() ? "" : id + origin;
    }

    private static long readUptime() {
        String seconds = read(Path.of("/proc/uptime")).split(" ", 2)[0];
        return seconds.matches("[0-9]+\\.[0-9]+") ? Math.round(1000 * Double.parseDouble(seconds)) : 0;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }
}
