package egoist.sim.live.socket.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads how many datagrams Linux has dropped at UDP sockets, mostly because their buffers were full. */
final class KernelDrops {
    private static final int LOCAL_ADDRESS = 1;
    private static final int DROPS = 12;

    private KernelDrops() {}

    /** Returns the drops at the open sockets with these ports, or 0 on a system that does not report them. */
    static long at(Set<Integer> ports) {
        long drops = 0;
        for (String table : List.of("udp", "udp6")) {
            try (Stream<String> lines = Files.lines(Path.of("/proc/net", table))) {
                drops += lines.skip(1)
                        .map(line -> line.strip().split(" +"))
                        .filter(fields -> fields.length > DROPS && ports.contains(port(fields[LOCAL_ADDRESS])))
                        .mapToLong(fields -> Long.parseLong(fields[DROPS]))
                        .sum();
            } catch (IOException | UncheckedIOException e) {
                // Such drops then count as missing datagrams.
            }
        }
        return drops;
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }
}
