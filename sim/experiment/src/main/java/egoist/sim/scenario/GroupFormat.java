package egoist.sim.scenario;

import egoist.config.Key;
import egoist.config.Section;
import egoist.config.Selection;
import egoist.config.Shape;
import egoist.protocol.PeerConfig;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.churn.ChurnModel;
import egoist.sim.group.Group;
import egoist.sim.group.Groups;
import egoist.sim.group.Misbehaviour;
import egoist.sim.scenario.network.LinksKey;
import egoist.sim.scenario.network.PeerTableKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads the {@code groups:} block of a scenario. A group is a subset of the peers with its own settings,
 * such as another neighbour selection policy or a slower uplink.
 */
final class GroupFormat {
    static final String KEY = "groups";

    static final String WHERE = PeerTableKey.WHERE;

    /** The keys that select a group's peers. A group has exactly one of them. */
    static final List<String> SELECTORS = List.of("share", "count", "names", "places", WHERE);

    /** The keys of the scenario's {@code misbehaviour:} block that a group cannot set. */
    private static final Set<String> COMMON_MISBEHAVIOUR = Set.of("share", "audit", "tolerance");

    private GroupFormat() {}

    /** Declares the block, given the shapes of a policy and of a churn model. */
    static Key key(Shape.Selected policy, Shape.Selected churn, int maxPeers) {
        Parameter name = new Parameter("names", Parameter.Kind.TEXT, null, 0, Integer.MAX_VALUE, List.of(), "");
        List<Parameter> misbehaviour = Misbehaviour.parameters().stream()
                .filter(parameter -> !COMMON_MISBEHAVIOUR.contains(parameter.name()))
                .toList();
        List<Key> keys = List.of(
                optional(Parameter.share("share", null, "share of all peers that the group has, drawn at random")),
                optional(Parameter.integer(
                        "count", null, 0, maxPeers, "number of peers that the group has, drawn at random")),
                optional(
                        "names",
                        new Shape.Several(new Shape.Scalar(name), "names"),
                        "the group's peers, by the names or numbers of their nodes, like Paris, 7 or 0-9"),
                optional(
                        "places",
                        new Shape.Several(new Shape.Scalar(Parameter.text("places", null, "")), "places"),
                        "the regions or places whose peers form the group"),
                optional(Parameter.text(
                        WHERE,
                        null,
                        "the group's peers, by their columns in the table of 'peers', like provider=aws|gcp")),
                optional("policy", policy, "the policy of the group's peers; by default each of 'policies' in turn"),
                optional(Parameter.integer(
                        "k", null, 1, maxPeers - 1, "number of links of the group's peers; by default the run's k")),
                Key.of(Parameter.flag(
                        "accepts-links", true, "whether other peers can open links to the group's peers")),
                optional(Parameter.number(
                        "uplink-mbps",
                        null,
                        0.1,
                        1e6,
                        "uplink rate of the group's peers in Mbit/s, for messages and the application propagation")),
                optional(Parameter.number(
                        "downlink-mbps",
                        null,
                        0.1,
                        1e6,
                        "downlink rate of the group's peers in Mbit/s, for messages and the application propagation")),
                optional(
                        Parameter.number(
                                "announced-uplink-mbps",
                                null,
                                0.1,
                                1e6,
                                "uplink rate in Mbit/s that the group's peers announce, for messages; by default their true rate")),
                optional(Parameter.flag(
                        "relays-messages",
                        true,
                        "whether the group's peers are willing to forward the messages of others")),
                optional(Parameter.duration(
                        "access",
                        null,
                        "0us",
                        "1s",
                        "one-way access delay of each of the group's peers; it replaces the one that the latency model gives"
                                + " them, and is added to the delays of a model without access delays")),
                optional(
                        Parameter.number(
                                "loss",
                                null,
                                0,
                                1,
                                "probability that a message from or to one of the group's peers is lost, in addition to network.loss")),
                Key.of(Parameter.number(
                        "weight",
                        1.0,
                        1e-6,
                        1e6,
                        "factor on the weight of each of the group's peers as a target, and as a source and"
                                + " receiver of messages")),
                optional("churn", churn, "how the group's peers join and leave; by default as the scenario's churn"),
                Key.block(
                        "misbehaviour",
                        Shape.Block.of(misbehaviour),
                        "how all the group's peers misbehave; it replaces the scenario's misbehaviour for them"));
        return optional(
                KEY,
                new Shape.Named(new Shape.Block(keys)),
                "groups of peers with their own policy or abilities, each given by share, count, names, places or where;"
                        + " the remaining peers form the group others");
    }

    private static Key optional(Parameter parameter) {
        return optional(parameter.name(), new Shape.Scalar(parameter), parameter.description());
    }

    private static Key optional(String name, Shape shape, String description) {
        return new Key(name, shape, null, false, description);
    }

    /** Reads the groups of a valid scenario. */
    static Groups read(Section scenario, ScenarioRegistries registries) {
        Map<String, Section> blocks = scenario.sections(KEY);
        if (blocks.isEmpty()) {
            return Groups.NONE;
        }
        SpeedUp speedUp = SpeedUp.of(scenario);
        List<Group> all = new ArrayList<>();
        blocks.forEach((name, block) -> {
            if (!name.equals(Group.OTHERS)) {
                all.add(group(name, block, scenario, registries, speedUp));
            }
        });
        Section others = blocks.get(Group.OTHERS);
        all.add(others == null ? Group.others() : group(Group.OTHERS, others, scenario, registries, speedUp));
        Set<String> swept = scenario.axes("sweep").stream()
                .map(axis -> axis.key().split("\\.", -1))
                .filter(parts -> parts.length == 3 && parts[0].equals(KEY) && SELECTORS.contains(parts[2]))
                .map(parts -> parts[1])
                .collect(Collectors.toSet());
        return Groups.of(all, swept);
    }

    private static Group group(
            String name, Section block, Section scenario, ScenarioRegistries registries, SpeedUp speedUp) {
        Parameters values = block.parameters();
        return new Group(
                name,
                new Group.Members(
                        block.has("share") ? values.number("share") : 0,
                        block.has("count") ? values.integer("count") : 0,
                        block.texts("names"),
                        block.texts("places"),
                        PeerTableKey.selected(scenario, block)),
                block.has("policy")
                        ? new Group.Policy(
                                block.selection("policy"),
                                LinksKey.adapted(
                                        block.made("policy", registries.policies(), WiringPolicy.class), scenario))
                        : null,
                block.has("k") ? values.integer("k") : 0,
                values.flag("accepts-links"),
                block.has("uplink-mbps") ? values.number("uplink-mbps") : Double.NaN,
                block.has("downlink-mbps") ? values.number("downlink-mbps") : Double.NaN,
                block.has("announced-uplink-mbps") ? values.number("announced-uplink-mbps") : Double.NaN,
                !block.has("relays-messages") || values.flag("relays-messages"),
                block.has("access") ? Math.toIntExact(values.micros("access")) : Group.MODELLED_ACCESS,
                block.has("loss") ? values.number("loss") : 0,
                values.number("weight"),
                block.has("churn") ? speedUp.churn(block.made("churn", registries.churns(), ChurnModel.class)) : null,
                misbehaviour(block));
    }

    /** Returns the misbehaviour of a group, or null if its block does not mention any. */
    static @Nullable Misbehaviour misbehaviour(Section group) {
        if (group.origin("misbehaviour").isDefault()) {
            return null;
        }
        Parameters values = group.section("misbehaviour").parameters();
        return new Misbehaviour(
                1,
                values.number("cost-factor"),
                values.number("hide"),
                values.number("deny"),
                values.number("displace"),
                values.flag("relay"),
                PeerConfig.Audit.NONE,
                1);
    }

    /** Returns the files of the user's programs that groups name as their policy or churn model. */
    static List<Path> programFiles(Section scenario) {
        return scenario.sections(KEY).values().stream()
                .flatMap(
                        block -> Stream.of("policy", "churn").filter(block::has).map(block::selection))
                .map(Selection::program)
                .flatMap(program -> program == null ? Stream.empty() : program.files().stream())
                .toList();
    }
}
