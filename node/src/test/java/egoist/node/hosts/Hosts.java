package egoist.node.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Emulated hosts on one network: each is a namespace with an interface {@code eth0} on a shared switch.
 */
final class Hosts implements AutoCloseable {
    private static final String CARD = "eth0";
    /** The router's address as seen from the hosts behind it. */
    private static final String ROUTER = "192.168.9.1";

    private static final AtomicInteger NETWORKS = new AtomicInteger();
    private static final Path RESOLVERS = Path.of("/etc/netns");

    final Path directory;
    private final String prefix = "egh-" + ProcessHandle.current().pid() + "-" + NETWORKS.incrementAndGet() + "-";
    private final String bridge = namespace("switch");
    private final List<String> names = new ArrayList<>();
    private final List<HostNode> nodes = new ArrayList<>();
    private final List<Process> servers = new ArrayList<>();
    private final List<Path> disks = new ArrayList<>();
    private int ends;

    Hosts(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        key("overlay.key");
        space(bridge);
        in(bridge, "ip", "link", "add", "br0", "type", "bridge");
        in(bridge, "ip", "link", "set", "br0", "up");
    }

    /** Writes an overlay key that depends on the file's name, and returns that name. */
    String key(String file) throws IOException {
        Path key = directory.resolve(file);
        Files.createFile(key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(key, "a secret that only the machines with " + file + " share\n");
        return file;
    }

    /** Empties all ARP caches, as a platform does when it moves an address. */
    void flushNeighbours() throws IOException, InterruptedException {
        for (String name : names) {
            in(name, "ip", "neigh", "flush", "all");
        }
    }

    /** Creates the network, or skips the test if a prerequisite is missing. */
    static Hosts begin(Path directory) throws IOException, InterruptedException {
        Optional<String> missing = missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
        return new Hosts(directory);
    }

    /** Returns the missing prerequisite for such a network, if any. */
    static Optional<String> missing(String... morePrograms) {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("this needs root");
        }
        for (String program :
                Stream.concat(Stream.of("ip", "curl"), Stream.of(morePrograms)).toList()) {
            if (!succeeds("sh", "-c", "command -v " + program)) {
                return Optional.of("there is no program '" + program + "' here");
            }
        }
        return Optional.empty();
    }

    /** Returns the namespace of the host with that name. */
    String namespace(String name) {
        return prefix + name;
    }

    private void space(String name) throws IOException, InterruptedException {
        run("ip", "netns", "add", name);
        names.add(name);
        in(name, "ip", "link", "set", "lo", "up");
    }

    /** Creates a host without a network connection. */
    String host(String name) throws IOException, InterruptedException {
        String host = namespace(name);
        space(host);
        return host;
    }

    /** Creates a host on the switch with these addresses, such as {@code 10.2.0.1/24}. */
    String host(String name, String... addresses) throws IOException, InterruptedException {
        String host = host(name);
        plug(host);
        for (String address : addresses) {
            address(host, address);
        }
        return host;
    }

    /** Creates a host behind a NAT router that forwards the node's port to it. */
    String behindRouter(String name, String inside, String outside) throws IOException, InterruptedException {
        Assumptions.assumeTrue(succeeds("sh", "-c", "command -v nft"), "there is no program 'nft' here");
        String router = host(name + "-router", outside + "/24");
        String host = host(name);
        in(router, "ip", "link", "add", "home", "type", "veth", "peer", "name", CARD, "netns", host);
        in(router, "ip", "link", "set", "home", "up");
        in(router, "ip", "addr", "add", ROUTER + "/24", "dev", "home");
        in(router, "sysctl", "-q", "-w", "net.ipv4.ip_forward=1");
        in(host, "ip", "link", "set", CARD, "up");
        address(host, inside + "/24");
        in(host, "ip", "route", "add", "default", "via", ROUTER);
        String to = " th dport 61223 dnat ip to " + inside;
        in(
                router,
                "nft",
                "table ip nat { chain out { type nat hook postrouting priority 100; oifname " + CARD
                        + " masquerade; }; chain in { type nat hook prerouting priority -100; iifname " + CARD
                        + " meta l4proto { tcp, udp }" + to + "; }; }");
        return host;
    }

    /** Connects a host to the switch. */
    void plug(String host) throws IOException, InterruptedException {
        plug(host, CARD);
    }

    /** Connects a host to the switch through an interface with the given name. */
    void plug(String host, String card) throws IOException, InterruptedException {
        String end = "e" + ++ends;
        in(bridge, "ip", "link", "add", end, "type", "veth", "peer", "name", card, "netns", host);
        in(bridge, "ip", "link", "set", end, "master", "br0", "up");
        in(host, "ip", "link", "set", card, "up");
    }

    void address(String host, String address) throws IOException, InterruptedException {
        address(host, address, CARD);
    }

    void address(String host, String address, String card) throws IOException, InterruptedException {
        if (address.indexOf(':') >= 0) {
            in(host, "ip", "addr", "add", address, "dev", card, "nodad");
        } else {
            in(host, "ip", "addr", "add", address, "dev", card);
        }
    }

    void defaultRoute(String host, String gateway) throws IOException, InterruptedException {
        in(host, "ip", "route", "add", "default", "via", gateway);
    }

    void noAddress(String host, String address) throws IOException, InterruptedException {
        in(host, "ip", "addr", "del", address, "dev", CARD);
    }

    /** Mounts a file system of the given size as a node's data directory. */
    Path disk(String name, String size) throws IOException, InterruptedException {
        Path disk = Files.createDirectory(directory.resolve(name));
        run("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", disk.toString());
        disks.add(disk);
        return disk;
    }

    /** Adds the bridge interface that a container engine would create. */
    void containers(String host) throws IOException, InterruptedException {
        in(host, "ip", "link", "add", "docker0", "type", "veth", "peer", "name", "container");
        in(host, "ip", "link", "set", "docker0", "up");
        in(host, "ip", "link", "set", "container", "up");
        in(host, "ip", "addr", "add", "172.17.0.1/16", "dev", "docker0");
    }

    /** Sets the name server of a host. */
    void nameServer(String host, String address) throws IOException {
        Path resolver = Files.createDirectories(RESOLVERS.resolve(host)).resolve("resolv.conf");
        Files.writeString(resolver, "nameserver " + address + "\n");
    }

    /** Runs a helper program on a host until the network is closed. */
    void serve(String host, Class<?> program, String... arguments) throws IOException {
        List<String> command = HostNode.java(host, program);
        command.addAll(List.of(arguments));
        serve(program.getSimpleName(), command);
    }

    /** Runs a command in the network's directory until the network is closed. */
    void serve(String logName, List<String> command) throws IOException {
        servers.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(logName + ".log").toFile())
                .start());
    }

    /** Creates a node on a host, configured with only its name, its bootstrap address and the overlay key. */
    HostNode node(String host, String name, String bootstrap) throws IOException {
        return stranger(host, name, bootstrap).with("security.overlay-key-file", "overlay.key");
    }

    /** Creates a node on a host without the overlay key. */
    HostNode stranger(String host, String name, String bootstrap) throws IOException {
        HostNode node = new HostNode(host, name, directory);
        nodes.add(node);
        return bootstrap.isEmpty() ? node : node.with("overlay.bootstrap", bootstrap);
    }

    interface Condition {
        boolean holds() throws Exception;
    }

    /** Waits for a condition; fails with the logs of all nodes if it does not come true in time. */
    void await(String what, int seconds, Condition condition) throws Exception {
        long began = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - began > seconds * 1_000_000_000L) {
                StringBuilder logs = new StringBuilder();
                for (HostNode node : nodes) {
                    logs.append("\n").append(node.name).append(":\n").append(node.get("/v1/status"));
                    logs.append("\n").append(node.log());
                }
                throw new AssertionError(what + " did not happen within " + seconds + " s" + logs);
            }
            Thread.sleep(500);
        }
        System.out.printf("%s: %.1f s%n", what, (System.nanoTime() - began) / 1e9);
    }

    static String in(String host, String... command) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", host));
        all.addAll(List.of(command));
        return run(all.toArray(new String[0]));
    }

    static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
        return output;
    }

    private static boolean succeeds(String... command) {
        try {
            run(command);
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(HostNode::close);
        servers.forEach(Process::destroyForcibly);
        for (Path disk : disks) {
            succeeds("umount", "-l", disk.toString());
        }
        for (String name : names) {
            succeeds("ip", "netns", "del", name);
            Files.deleteIfExists(RESOLVERS.resolve(name).resolve("resolv.conf"));
            Files.deleteIfExists(RESOLVERS.resolve(name));
        }
    }
}
