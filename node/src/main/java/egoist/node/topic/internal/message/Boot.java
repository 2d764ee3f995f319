package egoist.node.topic.internal.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The time since the machine was switched on.
 *
 * @param id differs from boot to boot; empty if the system does not report it
 * @param uptimeMillis includes sleep, unlike {@link System#nanoTime}; 0 if the system does not report it
 */
public record Boot(String id, LongSupplier uptimeMillis) {
    public static final Boot UNKNOWN = new Boot("", () -> 0);

    /** Returns the boot of this machine, which only Linux reports. */
    public static Boot current() {
        return readUptime() == 0 ? UNKNOWN : new Boot(read("/proc/sys/kernel/random/boot_id"), Boot::readUptime);
    }

    private static long readUptime() {
        String seconds = read("/proc/uptime").split(" ", 2)[0];
        return seconds.matches("[0-9]+\\.[0-9]+") ? Math.round(1000 * Double.parseDouble(seconds)) : 0;
    }

    private static String read(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            return "";
        }
    }
}
