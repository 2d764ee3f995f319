package egoist.node.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.node.Node;
import egoist.node.rig.LocalOverlay;
import egoist.node.rig.StreamOverlay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a PostgreSQL replica that follows its primary through a forwarded port loses no data and catches up by
 * itself while relays are killed and restarted. Needs Debian's PostgreSQL package, and root to start the servers as
 * their own user.
 */
@Tag("live")
@Timeout(1200)
class PostgresStreamsTest {
    private static final Duration RUN = Duration.ofSeconds(Integer.getInteger("egoist.postgres.seconds", 60));
    private static final Path PACKAGE = Path.of("/usr/lib/postgresql");
    private static final int FAR = 40_000;
    private static final int NEAR = 5_000;
    private static final int SERVICE = 5432;

    @TempDir
    private Path directory;

    private Path programs;

    private static Path programs() throws IOException {
        assumeTrue(Files.isDirectory(PACKAGE), "PostgreSQL is not installed");
        assumeTrue("root".equals(System.getProperty("user.name")), "this needs root");
        try (Stream<Path> versions = Files.list(PACKAGE)) {
            Path newest = versions.sorted().reduce((a, b) -> b).orElseThrow().resolve("bin");
            assumeTrue(Files.exists(newest.resolve("initdb")), "there is only the client");
            return newest;
        }
    }

    private String run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "runuser", "-u", "postgres", "--", programs.resolve(program).toString()));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(directory, program, ".txt");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = process.waitFor(120, TimeUnit.SECONDS);
        String said = Files.readString(output, StandardCharsets.UTF_8);
        if (!ended || process.exitValue() != 0) {
            throw new IOException(program + ": " + said);
        }
        return said.strip();
    }

    private String query(int port, String sql) throws IOException, InterruptedException {
        return run("psql", "-XAtq", "-h", "127.0.0.1", "-p", Integer.toString(port), "-d", "postgres", "-c", sql);
    }

    private void start(String data, int port) throws IOException, InterruptedException {
        String options = "-p " + port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync=off"
                + " -c wal_retrieve_retry_interval=1s -c wal_keep_size=256MB";
        run(
                "pg_ctl",
                "-D",
                directory.resolve(data).toString(),
                "-l",
                directory.resolve(data + ".log").toString(),
                "-w",
                "-o",
                options,
                "start");
    }

    @Test
    void aReplicaLosesNothingWhileRelaysDie() throws Exception {
        programs = programs();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        int[][] delays = new int[5][5];
        for (int i = 1; i < 5; i++) {
            for (int j = 1; j < 5; j++) {
                delays[i][j] = i == j ? 0 : i + j == 3 ? FAR : NEAR;
            }
        }
        int primary = StreamOverlay.freePort();
        int replica = StreamOverlay.freePort();
        try (StreamOverlay streams =
                new StreamOverlay(new LocalOverlay(directory.resolve("nodes"), 128, LocalOverlay.fast(2)), 4, delays)) {
            Node[] relays = {streams.node(3), streams.node(4)};
            streams.expose(2, SERVICE, primary);
            for (Node relay : relays) {
                relay.streams().follow(StreamOverlay.rules("", "", "all"));
            }
            int forward = streams.forward("n2:" + SERVICE);
            run("initdb", "-D", directory.resolve("primary").toString(), "-A", "trust");
            start("primary", primary);
            try {
                query(primary, "create table seen(number int)");
                query(forward, "select 1");
                String exit = "n2";
                streams.overlay.await(
                        "a relay", StreamOverlay.LONG, () -> !way(streams, exit).equals("direct"));
                run(
                        "pg_basebackup",
                        "-h",
                        "127.0.0.1",
                        "-p",
                        Integer.toString(forward),
                        "-U",
                        "postgres",
                        "-D",
                        directory.resolve("replica").toString(),
                        "-R",
                        "-X",
                        "stream");
                start("replica", replica);
                try {
                    int written = replicate(streams, relays, primary);
                    streams.overlay.await("the replica", StreamOverlay.LONG, () -> seen(replica) == written);
                    assertTrue(written > 10, written + " rows");
                    System.out.println("a replica followed " + written + " writes; "
                            + streams.node(1).carried().sums());
                } finally {
                    run("pg_ctl", "-D", directory.resolve("replica").toString(), "-m", "immediate", "stop");
                }
            } finally {
                run("pg_ctl", "-D", directory.resolve("primary").toString(), "-m", "immediate", "stop");
            }
        }
    }

    private static String way(StreamOverlay streams, String name) {
        return streams.overlay.nodes.stream()
                .filter(node -> node.status().name().equals(name))
                .map(node -> StreamProbes.routeTo(streams.node(1), node.id()))
                .findFirst()
                .orElse("direct");
    }

    private int seen(int replica) {
        try {
            return Integer.parseInt(query(replica, "select count(*) from seen"));
        } catch (IOException e) {
            return -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    /**
     * Inserts rows continuously for the duration of the test. Every 20 s one relay is killed, and it is restarted 10 s
     * later.
     */
    private int replicate(StreamOverlay streams, Node[] relays, int primary) throws Exception {
        long end = System.nanoTime() + RUN.toNanos();
        long began = System.nanoTime();
        int written = 0;
        int turns = 0;
        boolean dead = false;
        while (System.nanoTime() - end < 0) {
            written++;
            query(primary, "insert into seen values (" + written + ")");
            long turn = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) / 10;
            if (turn > turns) {
                turns++;
                int victim = turns / 2 % 2;
                if (dead) {
                    victim = (turns - 1) / 2 % 2;
                    relays[victim] = streams.overlay.member(3 + victim);
                    relays[victim].streams().follow(StreamOverlay.rules("", "", "all"));
                } else {
                    streams.overlay.crash(relays[victim]);
                }
                dead = !dead;
            }
            Thread.sleep(100);
        }
        assertEquals(written, Integer.parseInt(query(primary, "select count(*) from seen")));
        return written;
    }
}
