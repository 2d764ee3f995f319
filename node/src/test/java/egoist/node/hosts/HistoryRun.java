package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import tools.jackson.databind.JsonNode;

/** Plays a {@link History} on real nodes, each with the program {@code traffic.py} beside it. */
final class HistoryRun {
    /** Two epochs. Nodes keep their default timers, because those of TCP and of the transport cannot be shortened. */
    private static final long LIMIT_MILLIS = 120_000;

    /** The age up to which a success counts, so that all routes must work at about the same time. */
    private static final long FRESH_MILLIS = 15_000;

    /** The time within which a node stores the members that it has met. */
    private static final long STORE_MILLIS = 7000;

    /** The time for all that precedes the events. It is fixed if there is a guest, whose certificate must end among them. */
    private static final Duration PREPARATION = Duration.ofSeconds(150);

    private static final String LAST_INVITATION = "invited-after";
    private static final String SEEDS = "seeds.test";
    private static final Path TRAFFIC = Path.of("src/test/python/traffic.py").toAbsolutePath();

    private final History history;
    private final Hosts hosts;
    private final Map<Integer, HostNode> nodes = new TreeMap<>();
    private final Map<Integer, String> appliedRules = new TreeMap<>();
    private final Map<Integer, String> moved = new TreeMap<>();
    private final MessageLedger ledger;

    /** Null with a shared key. */
    private final HistoryAuthority authority;

    private final Instant plannedBegin = Instant.now().plus(PREPARATION);
    private final List<FutureTask<String>> restartChecks = new ArrayList<>();

    private long changedMillis;
    private long reinstalledMillis;

    HistoryRun(History history, Hosts hosts) throws Exception {
        this.history = history;
        this.ledger = new MessageLedger(history);
        this.authority = history.certified
                ? new HistoryAuthority(history, hosts.directory, Duration.ofSeconds(1), plannedBegin)
                : null;
        this.hosts = hosts;
    }

    /** Returns the seconds from the last change until everything worked. */
    long run() throws Exception {
        try {
            return playAndCheck();
        } finally {
            restartChecks.forEach(check -> check.cancel(true));
        }
    }

    private long playAndCheck() throws Exception {
        for (int member : history.members()) {
            create(member);
        }
        applyCuts(History.BEFORE);
        publishNames();
        for (int member = 1; member <= history.founders; member++) {
            nodes.get(member).start();
        }
        changed("the founders have started");
        await(() -> missingMessages(history.founders));
        Thread.sleep(STORE_MILLIS);
        playIncident();
        await(() -> missingMessages(history.founders));
        if (history.busy) {
            useServices();
        }
        Thread.sleep(STORE_MILLIS);
        awaitRestartChecks();
        if (history.guest) {
            Thread.sleep(
                    Math.max(0, Duration.between(Instant.now(), plannedBegin).toMillis()));
        }
        int second = 0;
        for (History.Event event : history.events) {
            Thread.sleep(1000L * (event.second() - second));
            second = event.second();
            play(event);
        }
        // Until then, a connection that the last cut has broken may still count as a link.
        Thread.sleep(FRESH_MILLIS);
        await(() -> missingMessages(history.remaining().size()));
        useServices();
        long seconds = await(this::missing) / 1000;
        awaitRestartChecks();
        if (history.certified) {
            checkOrdersAndMessages();
        }
        return seconds;
    }

    /** Starts a member during the history, and watches what it says about missing messages. */
    private void restart(int member) throws Exception {
        RestartCheck check = new RestartCheck(member, nodes.get(member), this::readLedger);
        nodes.get(member).start();
        if (history.certified && member != history.removed) {
            FutureTask<String> task = new FutureTask<>(check);
            restartChecks.add(task);
            new Thread(task, "restart of n" + member).start();
        }
    }

    private void awaitRestartChecks() throws Exception {
        for (FutureTask<String> check : restartChecks) {
            assertEquals("", check.get(), () -> history + "\nlogs: " + hosts.directory);
        }
    }

    private void checkOrdersAndMessages() throws Exception {
        changed("the overlay has calmed down");
        await(this::missingOrders);
        // A node counts an outage until it has noticed its end.
        Thread.sleep(STORE_MILLIS);
        authority.invite(LAST_INVITATION);
        authority.remove(LAST_INVITATION);
        changed("an invitation is withdrawn");
        await(this::missingOrders);
        long until = System.currentTimeMillis();
        await(() -> missingMessages(history.remaining().size()));
        await(() -> readLedger().missing(until));
        assertEquals(List.of(), readLedger().causeless(), () -> history + "\nlogs: " + hosts.directory);
    }

    private List<String> missingOrders() throws InterruptedException {
        List<String> missing = new ArrayList<>();
        for (int member : history.remaining()) {
            HostNode node = nodes.get(member);
            Instant end = node.get("/v1/members")
                    .path("members")
                    .valueStream()
                    .filter(one -> one.path("self").asBoolean())
                    .map(one -> Instant.parse(one.path("certificateEnds").asString()))
                    .findAny()
                    .orElse(Instant.EPOCH);
            List<Long> lists = node.get("/v1/revocations")
                    .path("lists")
                    .valueStream()
                    .map(JsonNode::asLong)
                    .toList();
            missing.addAll(authority.missing(member, node.get("/v1/deployment"), lists, end));
        }
        return missing;
    }

    /** Adds the lines that {@code traffic.py} has written. */
    private MessageLedger readLedger() throws IOException {
        for (int member : history.members()) {
            Path file = hosts.directory.resolve("ledger-" + member);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] words = line.split(" ", -1);
                long millis = Long.parseLong(words[1]);
                switch (words[0]) {
                    case "published" -> ledger.published(member, millis);
                    case "received" -> ledger.received(member, Integer.parseInt(words[2]), millis);
                    case "gap" -> ledger.gap(member, words[2], words[3], millis);
                    default -> {
                        if (member != history.withLostData() || millis > reinstalledMillis) {
                            ledger.subscribed(member, millis);
                        }
                    }
                }
            }
        }
        return ledger;
    }

    @Override
    public String toString() {
        return ledger + ", " + restartChecks.size() + " restarts checked";
    }

    private String address(int member) {
        return moved.getOrDefault(member, "10.2.0." + member);
    }

    private void publishNames() throws IOException {
        for (int member : history.members()) {
            nodes.get(member)
                    .resolve(
                            SEEDS,
                            history.shuffled(List.of(
                                    address(member), address(Math.max(1, history.bootstrap(member))), "10.2.0.99")));
        }
    }

    private void playIncident() throws Exception {
        int first = history.affected.get(0);
        String address = address(first);
        List<Integer> stopped = switch (history.incident) {
            case MONTHS_APART -> history.affected;
            case SWAPPED_ADDRESSES -> history.affected.subList(0, 2);
            case REINSTALLATION, STRANGER, BACKUP -> List.of(first);
        };
        for (int member : stopped) {
            nodes.get(member).kill();
        }
        switch (history.incident) {
            case SWAPPED_ADDRESSES -> {
                move(first, address(stopped.get(1)));
                move(stopped.get(1), address);
            }
            case REINSTALLATION -> reinstall(first);
            case STRANGER -> {
                move(first, "10.2.0.50");
                hosts.stranger(hosts.host("stranger", address + "/24"), "stranger", "")
                        .with("security.overlay-key-file", hosts.key("other.key"))
                        .start();
            }
            case MONTHS_APART -> ageContacts();
            case BACKUP -> Hosts.run("cp", "-a", path("n" + first), path("backup"));
        }
        hosts.flushNeighbours();
        applyCuts(History.BEFORE);
        publishNames();
        for (int member : stopped) {
            restart(member);
        }
        changed(history.incident + " " + stopped);
    }

    private String path(String name) {
        return hosts.directory.resolve(name).toString();
    }

    private void restore(int member) throws Exception {
        HostNode node = nodes.get(member);
        node.kill();
        Files.move(hosts.directory.resolve(node.name), hosts.directory.resolve("old-disk"));
        Files.move(hosts.directory.resolve("backup"), hosts.directory.resolve(node.name));
        restart(member);
    }

    private void move(int member, String address) throws Exception {
        hosts.noAddress(hosts.namespace("n" + member), address(member) + "/24");
        hosts.address(hosts.namespace("n" + member), address + "/24");
        moved.put(member, address);
    }

    private void reinstall(int member) throws Exception {
        Files.move(hosts.directory.resolve("n" + member), hosts.directory.resolve("old-disk"));
        reinstalledMillis = System.currentTimeMillis();
        for (int other : others(member, history.founders)) {
            // A node pins the name again for as long as it takes the old member for alive.
            HostNode node = nodes.get(other);
            hosts.await(
                    "the verdict of " + node.name,
                    120,
                    () -> !node.state("n" + member).equals("alive"));
            node.post("/v1/forget?name=n" + member);
        }
    }

    private void ageContacts() throws IOException {
        long since = Instant.now().minus(Duration.ofDays(90)).getEpochSecond();
        for (int member : history.affected) {
            Path contacts = hosts.directory.resolve("n" + member + "/contacts");
            Files.writeString(contacts, Files.readString(contacts).replaceAll("(?m)^(\\w+).*", "$1 " + since));
        }
    }

    private void create(int member) throws Exception {
        String host = hosts.host("n" + member, address(member) + "/24");
        StringJoiner forwards = new StringJoiner(", ");
        for (int other : others(member, history.size)) {
            forwards.add("700%1$d -> n%1$d:7000, 700%1$d/udp -> n%1$d:7000".formatted(other));
        }
        String bootstrap = member == 1 ? "" : address(history.bootstrap(member)) + ":61223";
        HostNode node = hosts.stranger(host, "n" + member, history.named ? SEEDS : bootstrap)
                .with("topics", "times from all")
                .with("expose", "7000 to all, 7000/udp to all")
                .with("forward", forwards.toString())
                .with("relay", history.relays.contains(member) ? "all" : "nobody")
                .with("log.level", "debug")
                .with("log.access", "false");
        if (history.certified) {
            authority.settings(member).forEach(node::with);
        } else {
            node.with("security.overlay-key-file", "overlay.key")
                    .with("policy", history.bothWays ? "{policy: best-response, links: both-ways}" : "best-response")
                    .with("k", Integer.toString(history.k));
        }
        nodes.put(member, node);
        hosts.serve(
                "traffic" + member,
                List.of(
                        "ip",
                        "netns",
                        "exec",
                        host,
                        "python3",
                        TRAFFIC.toString(),
                        "" + member,
                        "" + history.size,
                        history.certified ? "durable" : "plain"));
    }

    private List<Integer> others(int member, int upTo) {
        return history.members().stream()
                .filter(other -> other != member && other <= upTo)
                .toList();
    }

    private void useServices() throws IOException {
        Files.writeString(hosts.directory.resolve("use-services"), "");
    }

    private void play(History.Event event) throws Exception {
        HostNode node = nodes.get(event.member());
        switch (event.action()) {
            case START -> restart(event.member());
            case STOP -> node.signal("TERM");
            case CRASH -> node.signal("KILL");
            case PAUSE -> node.signal("STOP");
            case RESUME -> node.signal("CONT");
            case CHANGE_CUTS -> applyCuts(event.second());
            case RESTORE -> restore(event.member());
            case DEPLOY, DEPLOY_UNKNOWN, WITHDRAW, REMOVE, EXPIRE -> authority.play(event, ledger);
        }
        changed(event.toString());
    }

    private void changed(String what) throws IOException {
        changedMillis = System.currentTimeMillis();
        Files.writeString(
                hosts.directory.resolve("history.log"),
                Instant.ofEpochMilli(changedMillis) + " " + what + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private void applyCuts(int second) throws Exception {
        for (int receiver : history.members()) {
            StringJoiner rules = new StringJoiner("; ")
                    .add("add table ip cuts")
                    .add("add chain ip cuts in { type filter hook input priority 0; }")
                    .add("flush chain ip cuts in");
            for (int sender : history.members()) {
                for (History.Filter filter : history.filters(sender, receiver, second)) {
                    rules.add("add rule ip cuts in ip saddr " + address(sender) + " " + filter.rule);
                }
            }
            String text = rules.toString();
            if (!text.equals(appliedRules.put(receiver, text))) {
                Hosts.in(hosts.namespace("n" + receiver), "nft", text);
            }
        }
    }

    /** Returns the time from the last change to the start of the first check that finds nothing missing. */
    private long await(Callable<List<String>> check) throws Exception {
        while (true) {
            long millis = System.currentTimeMillis() - changedMillis;
            List<String> missing = check.call();
            if (millis > LIMIT_MILLIS) {
                saveStates();
                throw new AssertionError(
                        "missing after two epochs: " + missing + "\n" + history + "\nlogs: " + hosts.directory);
            }
            if (missing.isEmpty()) {
                return millis;
            }
            Thread.sleep(2000);
        }
    }

    private void saveStates() throws Exception {
        for (HostNode node : nodes.values()) {
            for (String page : List.of("status", "members", "neighbors", "deployment", "revocations")) {
                Files.writeString(
                        hosts.directory.resolve(node.name + "-" + page + ".json"),
                        node.get("/v1/" + page).toString());
            }
        }
    }

    private List<String> missingMessages(int upTo) {
        List<String> missing = new ArrayList<>();
        for (int from = 1; from <= upTo; from++) {
            for (int to : others(from, upTo)) {
                expect("message", from, to, missing);
            }
        }
        return missing;
    }

    private List<String> missing() throws InterruptedException {
        int size = history.remaining().size();
        List<Integer> openRelays = new ArrayList<>();
        for (int relay : history.relays) {
            if (relay <= size
                    && !nodes.get(relay).get("/v1/status").path("hidden").asBoolean(false)) {
                openRelays.add(relay);
            }
        }
        List<String> missing = missingMessages(size);
        for (int from : history.remaining()) {
            for (int to : others(from, size)) {
                if (history.connects(from, to)
                        || openRelays.stream()
                                .anyMatch(relay -> history.connects(from, relay) && history.connects(relay, to))) {
                    expect("tcp", from, to, missing);
                    expect("udp", from, to, missing);
                }
            }
        }
        return missing.isEmpty() ? missingPaths() : missing;
    }

    private List<String> missingPaths() throws InterruptedException {
        for (int from : history.remaining()) {
            for (int to : others(from, history.remaining().size())) {
                String id = nodes.get(to).get("/v1/status").path("id").asString("");
                if (!nodes.get(from).get("/v1/path?to=" + id).path("reachable").asBoolean(false)) {
                    return List.of("path-" + from + "-" + to);
                }
            }
        }
        return List.of();
    }

    private void expect(String kind, int from, int to, List<String> missing) {
        String name = kind + "-" + from + "-" + to;
        long sentMillis = hosts.directory.resolve(name).toFile().lastModified();
        if (sentMillis <= Math.max(changedMillis, System.currentTimeMillis() - FRESH_MILLIS)) {
            missing.add(name);
        }
    }
}
