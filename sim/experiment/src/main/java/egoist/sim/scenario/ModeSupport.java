package egoist.sim.scenario;

import static egoist.sim.scenario.RunKind.FLOOD;
import static egoist.sim.scenario.RunKind.GAME;
import static egoist.sim.scenario.RunKind.LIVE;
import static egoist.sim.scenario.RunKind.PARTIAL;
import static egoist.sim.scenario.RunKind.PROTOCOL;
import static egoist.sim.scenario.RunKind.SOCKETS;
import static java.util.function.Predicate.not;

import egoist.config.ConfigCodes;
import egoist.config.Problem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.parameter.Durations;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.sim.engine.Simulator;
import egoist.sim.fault.FaultModels;
import egoist.sim.group.Misbehaviour;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Trait;
import egoist.sim.scenario.SettingUses.Use;
import egoist.sim.scenario.network.LinksKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A table of the scenario settings that do not work in every simulation mode. For example, churn is rejected in mode
 * {@code game}, where peers only choose their links in turn. The table says for each setting which modes reject it and
 * which ignore it. Error messages, warnings and a table in the manual are generated from it. A setting that is not
 * listed works in all modes.
 */
final class ModeSupport {
    /** The greatest number of links that a node accepts in an announcement. */
    private static final int MAX_LIVE_LINKS = 64;

    /** A message of this size fits into one chunk. */
    private static final int MAX_DATAGRAM_MESSAGE_BYTES = 16_000;

    private static final String GROUP = "groups\\.[^.]+\\.";
    private static final String NO_LINK_STATE = "peers announce no link state";
    private static final String NO_MESSAGES = "mode game has no messages or clocks";
    private static final String FIXED = "the benchmark fixes this setting";

    private static final String NO_RATES = "datagrams are sent at once, at the machine's own rate";

    /** The reason for each fault that live peers with partial views cannot have. */
    private static final Map<String, String> NOT_ON_SOCKETS = Map.of(
            "duplicate", "a repeated datagram is dropped",
            "drift", "all peers follow the clock of the run",
            "hidden", "every peer's socket is open to all others");

    /** The keys of the protocol that a peer with a partial view reads. */
    private static final String PARTIAL_KEYS =
            "defaults|view|upkeep|view-size|shuffle|boot-delay|join-retry|join-retry-max|ping-timeout|smoothing|keep-alive"
                    + "|keep-alive-misses|max-in-links|epoch|epoch-jitter|real-sizes";

    private final List<ModeRow> rows = new ArrayList<>();

    /** Built once, because every point of a sweep is checked against it. */
    private static final List<ModeRow> ROWS = build();

    private ModeSupport() {}

    static List<ModeRow> rows() {
        return ROWS;
    }

    private static List<ModeRow> build() {
        ModeSupport table = new ModeSupport();
        table.peers();
        table.policies();
        table.network();
        table.messages();
        table.protocol();
        return List.copyOf(table.rows);
    }

    /** Returns an error for each setting that a selected simulation uses and its kind of run refuses. */
    static List<Problem> problems(Scenario scenario, SelectedSimulations simulations) {
        RunKind kind = RunKind.of(scenario);
        SettingUses uses = new SettingUses(scenario, simulations.scenario(), simulations);
        return rows().stream()
                .filter(row -> row.refusals.containsKey(kind))
                .flatMap(row -> row.problems(kind, uses))
                .sorted(Problem.IN_ORDER)
                .toList();
    }

    /** Returns the test for the dotted keys that a kind of run ignores in a scenario. */
    static Predicate<String> ignoredKeys(RunKind kind, Scenario scenario) {
        List<UnusedRules.Rule> rules = ignored(kind, scenario);
        return path -> UnusedRules.ofWholeRun(rules, path).isPresent();
    }

    /** Returns the groups of keys that a kind of run ignores in a scenario. */
    static List<UnusedRules.Rule> ignored(RunKind kind, Scenario scenario) {
        return rows().stream()
                .filter(row -> row.noted.test(scenario))
                .map(row -> row.notes.get(kind))
                .filter(Objects::nonNull)
                .toList();
    }

    private ModeRow row(String title, Function<SettingUses, Stream<Use>> uses) {
        ModeRow row = new ModeRow(title, uses);
        rows.add(row);
        return row;
    }

    private ModeRow ignored(String title, String keys, RunKind... kinds) {
        return row(title, uses -> Stream.empty()).ignored(keys, "", kinds);
    }

    private void peers() {
        row("more than " + Simulator.MAX_PEERS + " peers", uses -> uses.sizes(Simulator.MAX_PEERS))
                .refused("at most " + Simulator.MAX_PEERS + " peers can all know each other", PROTOCOL, LIVE, FLOOD)
                .code(ScenarioCodes.TOO_MANY_PEERS);
        row(
                        "more than " + MAX_LIVE_LINKS + " links, also in a full mesh",
                        uses -> Stream.concat(
                                uses.degrees(MAX_LIVE_LINKS),
                                uses.policies((policy, simulation) ->
                                        profile(policy).isMesh() && simulation.peers() - 1 > MAX_LIVE_LINKS)))
                .refused("a node may announce at most " + MAX_LIVE_LINKS + " links", LIVE);
        row("`groups`", uses -> uses.key("groups", !uses.scenario().groups().isEmpty(), "groups"))
                .refused(FIXED, FLOOD);
        row("`start`", uses -> uses.key(StartKey.KEY, uses.scenario().start() != null, "a start from a file"))
                .refused("a node opens only the links that it has chosen", LIVE, SOCKETS)
                .refused(FIXED, FLOOD);
        ModeRow pull = row("`links: pull`", uses -> uses.values(LinksKey.KEY, LinksKey.PULL::equals))
                .refused(
                        "the peers' protocol has no links that carry data only to their opener",
                        PROTOCOL,
                        PARTIAL,
                        LIVE)
                .refused(FIXED, FLOOD)
                .advice(
                        "set 'mode' to game, and remove the settings of other modes, such as 'duration' and 'churn'; or remove 'links'");
        row(
                        "`links: pull` with a policy that needs two-way links",
                        uses -> uses.policies((policy, simulation) ->
                                uses.scenario().pulls() && LinksKey.needsBothWays(policy.made())))
                .within(pull)
                .refused(
                        "it needs two-way links, and with 'links: pull' data flows only to the peer that chose a link",
                        GAME)
                .advice(
                        "choose a policy with one-way links, such as best-response, or leave out these runs with 'where'")
                .code(ConfigCodes.NOT_TOGETHER);
        row("`churn`", uses -> uses.values("(" + GROUP + ")?churn.model", not("none"::equals)))
                .refused("no peers join or leave", GAME, FLOOD);
        ModeRow lies = row("`misbehaviour`", uses -> uses.misbehaviour(Misbehaviour::happens, "misbehaviour"))
                .ignored("misbehaviour", "", FLOOD);
        row("`misbehaviour.hide`", uses -> uses.misbehaviour(how -> how.hidden() > 0, "'hide'"))
                .within(lies)
                .refused(NO_LINK_STATE, PARTIAL);
        row(
                        "`misbehaviour.deny`, `displace`",
                        uses -> uses.misbehaviour(Misbehaviour::needsMessages, "'deny' and 'displace'"))
                .within(lies)
                .refused(NO_MESSAGES, GAME)
                .refused(NO_LINK_STATE, PARTIAL);
        row("`misbehaviour.audit`", uses -> uses.values("misbehaviour.audit", not("none"::equals)))
                .within(lies)
                .refused(NO_LINK_STATE, PARTIAL);
        ignored("`preferences`", "preferences", FLOOD);
    }

    private void policies() {
        ModeRow any = row(
                        "policies other than `" + PolicyProfile.nameOfOnly(Trait.FLOOD_WORKLOAD) + "`",
                        uses -> uses.policies(
                                (policy, simulation) -> !profile(policy).has(Trait.FLOOD_WORKLOAD)))
                .refused("the benchmark has the links of " + PolicyProfile.nameOfOnly(Trait.FLOOD_WORKLOAD), FLOOD);
        ModeRow informed = row(
                        "a policy that reads all links or members",
                        uses -> uses.policies((policy, simulation) ->
                                PartialViews.refusal(policy.made()).isPresent()))
                .within(any)
                .refused("no peer has link state or a list of all members", PARTIAL);
        row(
                        "a policy that reads the delays of all pairs",
                        uses -> uses.policies((policy, simulation) ->
                                !profile(policy).whyNotLive().isEmpty()))
                .within(informed)
                .refused("a node knows only its own delays, not those of all pairs", LIVE);
        row(
                        "`" + PolicyProfile.nameOfOnly(Trait.PLANS_CHANGES) + "`",
                        uses -> uses.policies(
                                (policy, simulation) -> profile(policy).has(Trait.PLANS_CHANGES)))
                .within(informed)
                .refused("one planner chooses its links, and peers only adopt them", PROTOCOL)
                .advice("set 'mode: game', or leave out these runs with 'where'");
        row(
                        "a policy that reads `groups`",
                        uses -> uses.policies((policy, simulation) ->
                                reads(policy, simulation).has(Reads.Input.GROUPS)))
                .within(any)
                .refused("groups exist only in simulations; 'keys' identify the members of a real overlay", LIVE);
        row(
                        "a policy that scores deliveries, without `messages` or with `repair: false`",
                        uses -> uses.policies(
                                (policy, simulation) -> !(uses.scenario().publishes()
                                                && uses.scenario().messages().repair())
                                        && reads(policy, simulation).scoresDeliveries()))
                .within(any)
                .refused("it scores the messages of nodes, and none are published", PARTIAL)
                .advice("set 'messages: {rate: 1, sources: 10, forwarding: flood, repair: true}'");
        ModeRow budget = row(
                        "a policy with `budget-kbps`",
                        uses -> uses.policies((policy, simulation) -> Budgeted.kbpsOf(policy.made()) > 0))
                .within(any)
                .refused("'budget-kbps' applies only to peers with 'protocol: {view: partial}'", GAME, PROTOCOL, LIVE)
                .advice("remove 'budget-kbps', use partial views, or leave out these runs with 'where'");
        row(
                        "a `budget-kbps` below the traffic of an idle peer",
                        uses -> uses.policies((policy, simulation) ->
                                IdleTraffic.exceedsBudget(uses.scenario(), policy.made(), simulation.degree())))
                .within(budget)
                .refused("its shuffles and keep-alives alone would exceed 'budget-kbps'", PARTIAL)
                .advice(IdleTraffic::leastBudget)
                .code(ConfigCodes.NOT_TOGETHER);
    }

    private static Reads reads(Scenario.Chosen<WiringPolicy> policy, SelectedSimulations.Combination simulation) {
        return policy.made().reads(policy.made().degree(simulation.degree(), simulation.peers()));
    }

    private void network() {
        ModeRow metric = row(
                        "metrics other than `delay`",
                        uses -> uses.metrics(each -> !each.name().equals("delay")))
                .refused("peers measure only delays", PARTIAL, FLOOD);
        row("`metric: bandwidth`", uses -> uses.metrics(each -> each.name().equals("bandwidth")))
                .within(metric)
                .refused("the nodes' probes would measure this machine, not the scenario's network", LIVE);
        row("your own metric", uses -> uses.metrics(each -> each.program() != null))
                .within(metric)
                .refused("a node has only the built-in metrics", LIVE);
        ModeRow network = ignored("`network`", "network", FLOOD);
        ignored(
                        "`loss`, the jitter of single messages",
                        "network.loss|" + GROUP + "loss|network.jitter.message-.*",
                        GAME)
                .within(network);
        ModeRow faults = row("`faults`", uses -> uses.items("faults", "fault", each -> true))
                .refused(NO_MESSAGES, GAME)
                .refused(FIXED, FLOOD);
        FaultModels.registry().entries().forEach(fault -> {
            String reason = fault.create(Map.of()).whyNotLive();
            String onSockets = NOT_ON_SOCKETS.getOrDefault(fault.name(), "");
            if (!reason.isEmpty() || !onSockets.isEmpty()) {
                row(
                                "the fault `" + fault.name() + "`",
                                uses -> uses.items(
                                        "faults", "fault", each -> each.name().equals(fault.name())))
                        .within(faults)
                        .refused(reason, LIVE)
                        .refused(onSockets, SOCKETS);
            }
        });
    }

    private void messages() {
        row("`applications`", uses -> uses.items("applications", "application", each -> true))
                .refused(FIXED, FLOOD);
        row(
                        "`history`, `measures`",
                        uses -> Stream.concat(
                                uses.values(MeasuresKey.HISTORY, Boolean::parseBoolean),
                                uses.key(
                                        MeasuresKey.NAME,
                                        !uses.scenario().measures().isEmpty(),
                                        "'measures'")))
                .refused("the benchmark's links never change", FLOOD);
        ModeRow messages = row(
                        "`messages`",
                        uses -> uses.key("messages", uses.scenario().publishes(), "messages"))
                .refused(FIXED, FLOOD);
        row("`messages.repair: true`, the default", uses -> Stream.empty())
                .within(messages)
                .ignored(
                        "messages(?!\\.repair|.*forwarding\\.uplink-mbps)\\..*",
                        MessagesBlock.RUN_ALONE + " on the final links",
                        GAME)
                .onlyIf(scenario -> scenario.messages().repair());
        row("`messages.repair: false`", uses -> uses.withMessages("messages.repair", not(Boolean::parseBoolean)))
                .within(messages)
                .refused("live peers always repair", LIVE, SOCKETS);
        row("`messages.deliveries`", uses -> uses.withMessages("messages.deliveries", Boolean::parseBoolean))
                .within(messages)
                .refused("live peers do not report the path of a message", LIVE, SOCKETS);
        row(
                        "`messages.classes`",
                        uses -> uses.key(
                                "messages",
                                uses.scenario().publishes()
                                        && !uses.scenario().messages().classes().isEmpty(),
                                "classes of messages"))
                .within(messages)
                .refused(
                        "a live peer forwards all its messages by one rule and delivers them in one order",
                        LIVE,
                        SOCKETS);
        row("`messages.forwarding: tree`", uses -> uses.messageRules(ForwardingRule::needsOverlay))
                .within(messages)
                .refused("the rule needs the links of all peers, unlike 'forwarding: gossip'", PARTIAL);
        row(
                        "`messages.forwarding` with [pieces, coding or cancellation](forwarding-rules.md#pieces), with `repair: true`",
                        SettingUses::repairedPieces)
                .within(messages)
                .refused(
                        "the code of real nodes, which repairs messages, has no pieces, coding or cancellation",
                        GAME,
                        PROTOCOL,
                        PARTIAL,
                        LIVE)
                .advice(MessagesBlock.RUN_ALONE
                        + ", in mode game or protocol; in a sweep, leave out these runs with 'where'")
                .code(ConfigCodes.NOT_TOGETHER);
        row(
                        "`messages` with downlinks",
                        uses -> Stream.concat(
                                uses.withMessages("(messages.|" + GROUP + ")downlink-mbps", ModeSupport::isNotZero),
                                uses.withMessages("messages.downlinks", not(String::isBlank))))
                .within(messages)
                .refused("nodes emulate only their uplinks", LIVE)
                .refused(NO_RATES, SOCKETS);
        row(
                        "`messages` with uplinks",
                        uses -> uses.withMessages(
                                        "(messages.|" + GROUP + ")(uplink-mbps|uplinks)", not(String::isBlank))
                                .filter(use -> !use.origin().isDefault()))
                .within(messages)
                .refused(NO_RATES, SOCKETS);
        row(
                        "`messages.kbytes` above 16",
                        uses -> uses.withMessages(
                                "messages.kbytes",
                                value -> uses.scenario().messages().bytes() > MAX_DATAGRAM_MESSAGE_BYTES))
                .within(messages)
                .refused("a message travels in one datagram, and may have 16 kB", SOCKETS);
        row(
                        "a group's `announced-uplink-mbps`",
                        uses -> uses.withMessages(GROUP + "announced-uplink-mbps", value -> true))
                .within(messages)
                .refused("a node announces its true rate", LIVE);
        row("`messages.sending: shared`", uses -> uses.withMessages("messages.sending", "shared"::equals))
                .within(messages)
                .refused("a node with a limited uplink sends one chunk after another", LIVE)
                .refused(NO_RATES, SOCKETS);
        row("`messages.slow-start`", uses -> uses.withMessages("messages.slow-start", Boolean::parseBoolean))
                .within(messages)
                .refused("the delays are added above TCP, which sees only loopback", LIVE)
                .refused(NO_RATES, SOCKETS);
        row(
                        "`messages.validation`",
                        uses -> uses.withMessages("messages.validation", value -> Durations.micros(value) > 0))
                .within(messages)
                .refused("a live peer forwards a message as soon as it has verified it", LIVE, SOCKETS);
    }

    private void protocol() {
        ModeRow protocol = ignored("`protocol`, `join-over`", "protocol|join-over", GAME, FLOOD);
        row("`protocol.view: partial`", uses -> uses.values("protocol.view", "partial"::equals))
                .within(protocol)
                .refused(FIXED, FLOOD)
                .code(ScenarioCodes.NEEDS_FULL_VIEW);
        row(
                        "`protocol.audit`, `source`, `filter`",
                        uses -> uses.values(
                                "protocol.(audit|source|filter)",
                                value -> !value.matches("none|measured") && isNotZero(value)))
                .within(protocol)
                .refused(NO_LINK_STATE, PARTIAL);
        row(
                        "`protocol.keep-alive: 0s`",
                        uses -> uses.values(
                                "protocol.keep-alive",
                                value -> uses.scenario().protocol().micros("keep-alive") == 0))
                .within(protocol)
                .refused("peers detect failures only by keep-alives", PARTIAL);
        ignored(
                        "keys of `protocol` for link state, probes and repair",
                        "protocol.(?!(" + PARTIAL_KEYS + ")$).*",
                        PARTIAL)
                .within(protocol);
        ModeRow times = ignored("`duration` and `warmup`, without `messages`", "duration|warmup", GAME)
                .onlyIf(scenario -> !scenario.publishes());
        ignored("`sample`", "sample", GAME);
        ignored("`path-check`", PathChecks.KEY, GAME, FLOOD);
        row(
                        "a `warmup` below 1s or between two samples",
                        uses -> uses.values(
                                "warmup", value -> !uses.scenario().timing().suitsFloods()))
                .within(times)
                .refused("floods begin after a warm-up of at least 1s that is a multiple of 'sample'", FLOOD);
        ignored("`decision`", "decision", GAME, PARTIAL, FLOOD);
        ignored("`engine`", "engine", GAME, PARTIAL, LIVE);
        ignored("`game.exact-up-to`, `sources`", "game.(exact-up-to|sources)", PROTOCOL, LIVE, FLOOD);
        ignored("other keys of `game`", "game.(?!exact-up-to|sources).*", PROTOCOL, PARTIAL, LIVE, FLOOD);
        row(
                        "`speed-up`",
                        uses -> uses.key(SpeedUp.KEY, uses.scenario().speedUp().shortens(), "a speed-up"))
                .refused(FIXED, FLOOD);
        row("`workload: flood`", uses -> uses.key("workload", uses.scenario().floods(), "the flood workload"))
                .refused("it is a benchmark of simulated link state", GAME, PARTIAL, LIVE);
    }

    /** Returns whether a value is anything but zero, in any spelling that YAML allows. */
    private static boolean isNotZero(String value) {
        return !value.matches("[-+]?(0[xo])?[0.]+([eE].*)?");
    }

    private static PolicyProfile profile(Scenario.Chosen<WiringPolicy> policy) {
        return PolicyProfile.orOwn(policy.name());
    }
}
