package egoist.sim.live.hosts;

import egoist.cli.UserError;
import egoist.protocol.Bootstrap;
import egoist.protocol.message.WireReader;
import egoist.sim.live.timing.SimulationClock;
import egoist.sim.live.wire.RunKey;
import egoist.sim.realtime.HostInput;
import egoist.sim.realtime.Hosts;
import egoist.sim.realtime.LostHostException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the machines of a distributed live simulation before it starts. The machine that the user has listed first
 * listens, and the others connect to it, so they may be started in any order. This class also checks that all machines
 * have the same inputs, such as the scenario.
 */
public final class Meeting {
    private static final int POLL_MILLIS = 200;
    private static final int CONNECT_MILLIS = 5000;
    private static final int MAX_HANDSHAKES = 512;

    /** After a mistake, the hosts that are just starting get this time to learn of it. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Hosts.Setup setup;
    private final ListedAddresses addresses;
    private final RunKey key;
    private final Set<String> nonces = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final SortedMap<Integer, Connection> arrived = new TreeMap<>();
    private final Set<Integer> withOtherKey = new HashSet<>();
    private long deadlineNanos;
    private String mistake = "";
    private boolean over;

    private Meeting(Hosts.Setup setup) {
        this.setup = setup;
        this.addresses = new ListedAddresses(setup);
        this.key = new RunKey(setup.key());
        this.deadlineNanos = System.nanoTime() + setup.timeout().toNanos();
    }

    /** Returns this host's end of the run. */
    public static Hosts of(Hosts.Setup setup) {
        Meeting meeting = new Meeting(setup);
        return setup.place() == 0
                ? new FirstHost(meeting.addresses, setup.peers(), meeting.key, meeting.gather())
                : new FurtherHost(meeting.addresses, setup.peers(), meeting.key, meeting.join());
    }

    private synchronized boolean hasTime() {
        return System.nanoTime() - deadlineNanos < 0;
    }

    private String remedy(String option) {
        return addresses.remedy("start the same command there with " + option + ", open TCP port "
                + addresses.of(Bootstrap.ID).getPort() + " of " + addresses.name(0) + ", or raise --wait");
    }

    /**
     * Keeps connecting to the first host until the time is over. A closed connection is no reason to stop, because a
     * port forward without a listener closes it just as a host with another key does.
     */
    private Connection join() {
        setup.progress().accept("waiting for " + addresses.name(0));
        String rejection = "";
        while (true) {
            String failure = "the connection was closed";
            try {
                Connection first = call();
                if (first != null) {
                    return first;
                } else if (rejection.isEmpty()) {
                    rejection = "it has another key than " + addresses.name(setup.place())
                            + ", or has not started behind a port forward, or another program has its port; compare the key files";
                    setup.progress()
                            .accept("warning: still waiting for " + addresses.name(0)
                                    + ", which closed the connection: " + rejection);
                }
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
            if (!hasTime()) {
                throw new UserError(addresses.name(0) + " did not answer within "
                        + setup.timeout().toSeconds() + " s (" + failure + "); "
                        + (rejection.isEmpty() ? remedy("--place 0") : rejection));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            if (Thread.currentThread().isInterrupted()) {
                throw LostHostException.interrupted();
            }
        }
    }

    /** Returns null if the other end does not prove that it has the key. */
    private @Nullable Connection call() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(addresses.of(Bootstrap.ID), CONNECT_MILLIS);
            Connection first = Connection.call(socket, key);
            if (first == null) {
                socket.close();
                return null;
            }
            first.name = addresses.name(0);
            first.send(Frame.Kind.HELLO, out -> {
                out.number(setup.place()).text(addresses.name(setup.place()));
                setup.inputs().forEach(input -> out.text(input.text()));
            });
            return first;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Listens only until all hosts have arrived, and returns their connections in the order of the list. */
    private List<Connection> gather() {
        Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
        try (ServerSocket server = new ServerSocket()) {
            server.bind(addresses.local(Bootstrap.ID), MAX_HANDSHAKES);
            server.setSoTimeout(POLL_MILLIS);
            setup.progress().accept("waiting for " + missing());
            while (!missing().isEmpty() && hasTime()) {
                accept(server, handshakes);
            }
        } catch (IOException e) {
            noteMistake(addresses.cannotListen("TCP", Bootstrap.ID, e));
        }
        return finish();
    }

    /** Each handshake has a thread, so that a stranger who stays silent keeps no host waiting. */
    private void accept(ServerSocket server, Semaphore handshakes) throws IOException {
        try {
            Socket socket = server.accept();
            if (handshakes.tryAcquire()) {
                SimulationClock.daemon(() -> greet(socket, handshakes), "egoist host handshake")
                        .start();
            } else {
                socket.close();
            }
        } catch (SocketTimeoutException e) {
            // The caller checks who is still missing.
        }
    }

    private void greet(Socket socket, Semaphore handshakes) {
        try {
            Connection connection = Connection.answer(socket, key, nonces);
            if (connection != null) {
                admit(connection, connection.take(Frame.Kind.HELLO));
                return;
            }
            noteOtherKey(socket.getInetAddress());
        } catch (IOException | IllegalArgumentException e) {
            // A caller that has not proved the key cannot end the run.
        } finally {
            handshakes.release();
        }
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed either way.
        }
    }

    private synchronized void noteOtherKey(InetAddress caller) {
        for (int host = 1; host < addresses.hosts(); host++) {
            if (addresses.of(host).getAddress().equals(caller)
                    && !arrived.containsKey(host)
                    && withOtherKey.add(host)) {
                setup.progress()
                        .accept(addresses.name(host)
                                + " seems to have another key; copy the key file there, and start it again");
            }
        }
    }

    private synchronized void admit(Connection connection, WireReader hello) {
        int place = hello.count();
        connection.name = hello.text();
        for (HostInput input : setup.inputs()) {
            if (mistake.isEmpty()) {
                input.mismatch(hello.text(), connection.name, addresses.name(0)).ifPresent(this::noteMistake);
            }
        }
        if (over || (arrived.containsKey(place) && !arrived.get(place).isLost())) {
            noteMistake("two processes have the place of " + connection.name + "; give each host its own --place");
            connection.end(mistake);
        } else {
            arrived.put(place, connection);
        }
    }

    private synchronized void noteMistake(String found) {
        if (mistake.isEmpty()) {
            mistake = found;
            deadlineNanos = System.nanoTime() + GRACE.toNanos();
        }
    }

    /** Names the hosts that have not arrived. One that was killed while it waited may start again. */
    private synchronized String missing() {
        return IntStream.range(1, addresses.hosts())
                .filter(host -> !arrived.containsKey(host) || arrived.get(host).isLost())
                .mapToObj(host -> setup.hosts().get(host)
                        + (withOtherKey.contains(host) ? " (which seems to have another key)" : ""))
                .collect(Collectors.joining(", "));
    }

    private synchronized List<Connection> finish() {
        over = true;
        if (!missing().isEmpty()) {
            noteMistake("still missing after " + setup.timeout().toSeconds() + " s: " + missing() + "; "
                    + remedy("the same key file"));
        }
        if (!mistake.isEmpty()) {
            arrived.values().forEach(connection -> connection.end(mistake));
            arrived.values().forEach(Connection::close);
            throw new UserError(mistake);
        }
        return List.copyOf(arrived.values());
    }
}
