package egoist.node.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.GivenSetting;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.Underlay;
import egoist.node.config.ConfigSource;
import egoist.node.config.NodeConfig;
import egoist.node.config.NodeConfigReader;
import egoist.node.daemon.RunningPolicy;
import egoist.node.fleet.DeployedConfig;
import egoist.node.fleet.LocalAuthority;
import egoist.node.hosts.History.Filter;
import egoist.node.http.StatusServer;
import egoist.node.rig.Await;
import egoist.node.rig.Effort;
import egoist.node.rig.Loopback;
import egoist.node.state.DataDirectory;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import egoist.node.topic.TopicMessage;
import egoist.node.view.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Plays the histories of {@link HistoriesTest} without root, on nodes in this process whose timers are short. The cuts are emulated, a
 * pause is a cut from all, an expiry is a removal, and an incident that concerns addresses is only a crash.
 */
@Tag("slow")
@Timeout(900)
class HistoriesInProcessTest {
    private static final Duration SECOND = Duration.ofMillis(100);
    private static final int WITHDRAWALS = 5;
    private static final Map<String, String> TIMERS = Map.of(
            "boot-delay",
            "300ms",
            "join-retry",
            "300ms",
            "join-retry-max",
            "3s",
            "ping",
            "2s",
            "ping-timeout",
            "1s",
            "keep-alive",
            "500ms",
            "epoch",
            "3s",
            "refresh",
            "20s",
            "announce-interval",
            "500ms",
            "drain",
            "0s");

    @TempDir
    private Path directory;

    private final List<Endpoint> endpoints = new ArrayList<>();
    private final Map<Integer, Running> running = new TreeMap<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private History history;
    private HistoryAuthority authority;
    private MessageLedger ledger;
    private volatile int second = History.BEFORE;
    private int ticks;

    private record Running(Node node, DataDirectory data, RunningPolicy policy, Subscription session) {}

    private final Underlay underlay = new Underlay() {
        private boolean isFiltered(Endpoint from, Endpoint to, Predicate<Filter> which) {
            int sender = endpoints.indexOf(from) + 1;
            int receiver = endpoints.indexOf(to) + 1;
            return paused.contains(sender)
                    || paused.contains(receiver)
                    || history.filters(sender, receiver, second).stream().anyMatch(which);
        }

        @Override
        public long delayMicros(Endpoint from, Endpoint to) {
            return 0;
        }

        @Override
        public boolean passes(Endpoint from, Endpoint to) {
            return !isFiltered(from, to, filter -> filter == Filter.ALL);
        }

        @Override
        public boolean datagramsPass(Endpoint from, Endpoint to) {
            return !isFiltered(from, to, filter -> filter == Filter.UDP || filter == Filter.FIREWALL);
        }

        @Override
        public boolean dialsPass(Endpoint from, Endpoint to) {
            return !isFiltered(from, to, filter -> filter != Filter.UDP)
                    && !isFiltered(to, from, filter -> filter == Filter.ALL || filter == Filter.TCP);
        }
    };

    /** By default, two chains: one with a pause, and one with a removal, a restore and a deployment that fails. */
    private static IntStream seeds() {
        String given = System.getProperty("egoist.histories.seeds");
        if (given != null) {
            return Stream.of(given.split(",")).mapToInt(Integer::parseInt);
        }
        return Effort.cases(0, 1) == 0 ? IntStream.of(0, 4) : IntStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void everyMemberGetsItsRenewalTheOrdersAndTheMessages(int seed) throws Exception {
        history = new History(seed);
        history.members().forEach(member -> endpoints.add(Loopback.freeEndpoint()));
        authority = new HistoryAuthority(history, directory, SECOND, null);
        ledger = new MessageLedger(history);
        for (int member = 1; member <= history.founders; member++) {
            start(member);
        }
        awaitMessages(history.founders);
        playIncident(history.affected.get(0));
        awaitMessages(history.founders);
        for (History.Event event : history.events) {
            for (int next = second + 1; next <= event.second(); next++) {
                tick();
                second = next;
            }
            play(event);
        }
        second = History.SECONDS;

        await("the orders", this::missingOrders);
        awaitMessages(history.remaining().size());
        await("the measurements", this::missingRows);
        // On a busy machine, a member may be taken for failed at any time, and that is a cause.
        int attempt = 0;
        while (withdrawalGivesGap("invited-" + attempt)) {
            assertTrue(++attempt < WITHDRAWALS, "every withdrawn invitation gives a gap");
        }
        long end = System.currentTimeMillis();
        await("the durable messages", () -> ledger.missing(end));
        assertEquals(List.of(), ledger.causeless(), history::toString);
    }

    private boolean withdrawalGivesGap(String name) throws Exception {
        authority.invite(name);
        authority.remove(name);
        await("the withdrawal", this::missingOrders);
        letNodesPoll();
        // A node that takes a member for failed reports the gap only when that member returns.
        await("the members to be listed as alive", this::takenForFailed);
        letNodesPoll();
        return ledger.excuse(name);
    }

    /** Nodes look for removals and returns once a second. */
    private void letNodesPoll() throws Exception {
        for (int i = 0; i < 20; i++) {
            tick();
        }
    }

    /** Returns the pairs of remaining members in which the first does not list the second as alive. */
    private List<String> takenForFailed() {
        List<String> pairs = new ArrayList<>();
        for (int member : history.remaining()) {
            List<String> alive = running.get(member).node.members().stream()
                    .filter(other -> other.state() == Member.State.ALIVE)
                    .map(Member::id)
                    .toList();
            history.remaining().stream()
                    .filter(other ->
                            !alive.contains(running.get(other).node.id().toString()))
                    .forEach(other -> pairs.add("failed-" + member + "-" + other));
        }
        return pairs;
    }

    private void start(int member) throws IOException {
        Map<String, String> flags = new HashMap<>(authority.settings(member));
        flags.put("name", "n" + member);
        flags.put("listen", endpoints.get(member - 1).toString());
        flags.put("data-dir", authority.data(member).toString());
        TIMERS.forEach((key, value) -> flags.put("protocol." + key, value));
        if (member > 1) {
            flags.put(
                    "overlay.bootstrap",
                    endpoints.get(history.bootstrap(member) - 1).toString());
        }
        NodeConfig config = ConfigSource.valid(new NodeConfigReader(Map.of())
                .read(
                        null,
                        flags.entrySet().stream()
                                .map(flag -> GivenSetting.flag("test", flag.getKey(), flag.getValue()))
                                .toList()));
        NodeSettings settings = DeployedConfig.stored(config)
                .nodeSettings(NodeSettings.Role.MEMBER)
                .withUnderlay(underlay);
        DataDirectory data = DataDirectory.open(config.dataDirectory());
        Node node = Node.startOn(
                data, settings, StoreLimits.DEFAULT, event -> {}, StreamRules.NONE, LocalAuthority.restoreList(config));
        node.follow(TopicRules.parse("times from all"));
        Subscription session = node.topics().subscribe("ledger", List.of("times"), CatchUp.NONE);
        running.put(member, new Running(node, data, new RunningPolicy(node, config, NOPLogger.NOP_LOGGER), session));
        ledger.subscribed(member, System.currentTimeMillis());
    }

    private void stop(int member, boolean crash) {
        Running stopped = running.remove(member);
        if (!crash) {
            stopped.node.leave(Duration.ofSeconds(1), true);
        }
        stopped.node.crash();
        stopped.data.close();
    }

    @AfterEach
    void stopAll() {
        List.copyOf(running.keySet()).forEach(member -> stop(member, true));
    }

    private void playIncident(int member) throws Exception {
        Path data = authority.data(member);
        stop(member, true);
        if (history.incident == History.Incident.BACKUP) {
            Path backup = Files.createDirectory(directory.resolve("backup"));
            try (Stream<Path> files = Files.list(data)) {
                for (Path file : files.toList()) {
                    Files.copy(file, backup.resolve(file.getFileName()));
                }
            }
        } else if (history.incident == History.Incident.REINSTALLATION) {
            Files.move(data, directory.resolve("old-disk"));
            ledger.reinstalled(member);
        }
        start(member);
    }

    private void play(History.Event event) throws Exception {
        int member = event.member();
        switch (event.action()) {
            case START -> start(member);
            case STOP, CRASH -> stop(member, event.action() == History.Action.CRASH);
            case PAUSE -> paused.add(member);
            case RESUME -> paused.remove(member);
            case RESTORE -> {
                Files.move(authority.data(member), directory.resolve("old-disk"));
                Files.move(directory.resolve("backup"), authority.data(member));
                start(member);
            }
            case CHANGE_CUTS -> {} // the underlay reads the time
            case DEPLOY, DEPLOY_UNKNOWN, WITHDRAW, REMOVE, EXPIRE -> authority.play(event, ledger);
        }
    }

    /** Lets a second of the history pass, in which the members follow deployments, publish and read. */
    private void tick() throws Exception {
        Thread.sleep(SECOND.toMillis());
        ticks++;
        for (Map.Entry<Integer, Running> entry : running.entrySet()) {
            int member = entry.getKey();
            Running one = entry.getValue();
            one.policy.poll();
            if (ticks % 5 == 0) {
                long now = System.currentTimeMillis();
                byte[] text = (member + " " + now).getBytes(StandardCharsets.UTF_8);
                one.node.topics().publishDurably("times", text).get();
                ledger.published(member, now);
            }
            for (TopicItem item = one.session.poll(Duration.ZERO);
                    item != null;
                    item = one.session.poll(Duration.ZERO)) {
                if (item instanceof TopicMessage message) {
                    String[] words = message.text().split(" ", -1);
                    ledger.received(member, Integer.parseInt(words[0]), Long.parseLong(words[1]));
                } else if (item instanceof TopicGap gap) {
                    ledger.gap(member, gap.sourceName(), gap.reason().name(), System.currentTimeMillis());
                }
                one.session.acknowledge();
            }
        }
    }

    private void await(String what, Supplier<List<String>> missing) throws Exception {
        Await.until(
                what,
                () -> {
                    tick();
                    return missing.get().isEmpty();
                },
                () -> missing.get() + "\n" + history);
    }

    private void awaitMessages(int upTo) throws Exception {
        long since = System.currentTimeMillis();
        await("new messages", () -> ledger.silentPairs(upTo, since));
    }

    private List<String> missingOrders() {
        List<String> missing = new ArrayList<>();
        for (int member : history.remaining()) {
            Node node = running.get(member).node;
            missing.addAll(authority.missing(
                    member,
                    StatusServer.deployment(node),
                    node.access().lists(),
                    node.settings().credentials().expiry()));
        }
        return missing;
    }

    /** Returns the members that have not reported their link costs to the first. */
    private List<String> missingRows() {
        Map<String, Map<String, Long>> rows = running.get(1).node.measurements().costs();
        return history.remaining().stream()
                .filter(member -> rows.getOrDefault(
                                running.get(member).node.id().toString(), Map.of())
                        .isEmpty())
                .map(member -> "row-" + member)
                .toList();
    }
}
