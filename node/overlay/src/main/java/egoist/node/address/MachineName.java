package egoist.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Determines this machine's host name, which is the default name of a node. On Linux, it reads the name from
 * {@code /proc}, and so avoids a DNS lookup that could be slow.
 */
public final class MachineName {
    /**
     * The file in which Linux exposes the host name. Reading it avoids the JDK's DNS lookup, which is slow when the
     * name server is down.
     */
    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

    private MachineName() {}

    /** Returns the host name, or {@code node} if it cannot be determined. */
    public static String get() {
        try {
            return Files.readString(KERNEL).strip();
        } catch (IOException e) {
            return asked();
        }
    }

    private static String asked() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "node";
        }
    }
}
