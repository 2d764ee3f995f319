package egoist.sim.scenario;

import egoist.config.Axis;
import egoist.config.ConfigCodes;
import egoist.config.Key;
import egoist.config.KeyPath;
import egoist.config.Nearest;
import egoist.config.Problem;
import egoist.config.Section;
import egoist.config.Shape;
import egoist.config.Source;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.messages.MessageLoad;
import egoist.sim.program.OwnPrograms;
import egoist.sim.result.ComparisonSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Declares, reads and checks the {@code messages:} block of a scenario. The block describes the messages that simulated
 * peers broadcast, including their rate, size and forwarding algorithm. It may define several classes of messages, such
 * as blocks and votes.
 */
final class MessagesBlock {
    private static final String KEY = MessageLoad.KEY;

    private static final String CLASSES = "classes";
    private static final int MAX_CLASSES = 100;

    /** The start of the paths of a class's keys, before its name. */
    static final String CLASS_PREFIX = KEY + "." + CLASSES + ".";

    /** The advice for settings that work only with {@code repair: false}. */
    static final String RUN_ALONE = "set 'messages.repair: false' to run the rule alone";

    private MessagesBlock() {}

    static Key key(OwnPrograms programs) {
        List<Key> keys = new ArrayList<>(Shape.Block.of(MessageLoad.PARAMETERS).keys());
        keys.add(2, ForwardingKey.key(ForwardingRules.DEFAULT, "the rule by which peers forward messages", programs));
        List<Key> own = keys.stream()
                .filter(key -> MessageLoad.COMMON.stream()
                        .noneMatch(shared -> shared.name().equals(key.name())))
                .map(key -> new Key(
                        key.name(), key.shape(), null, false, "replaces messages." + key.name() + " for this class"))
                .toList();
        keys.add(
                new Key(
                        CLASSES,
                        new Shape.Named(new Shape.Block(own)),
                        null,
                        false,
                        "classes of messages that share the uplinks, such as blocks and votes; the other keys become their defaults"));
        return Key.block(
                KEY, new Shape.Block(keys), "messages that peers publish, and that spread by a forwarding rule");
    }

    static MessageLoad read(Section scenario) {
        Section block = scenario.section(KEY);
        Parameters values = block.parameters();
        double uplinkMbps = values.number("uplink-mbps");
        double speedUp = SpeedUp.of(scenario).factor();
        Map<String, MessageLoad> classes = new LinkedHashMap<>();
        block.sections(CLASSES)
                .forEach((name, own) -> classes.put(
                        name,
                        MessageLoad.of(
                                values(block, own),
                                ForwardingKey.read(own.has(ForwardingKey.NAME) ? own : block, uplinkMbps),
                                speedUp)));
        return MessageLoad.of(values, ForwardingKey.read(block, uplinkMbps), speedUp, classes);
    }

    /** Returns the values of each class that a run publishes; empty if the block is invalid. */
    static List<Parameters> published(Section scenario) {
        if (!scenario.sound(KEY)) {
            return List.of();
        }
        Section block = scenario.section(KEY);
        Map<String, Section> classes = block.sections(CLASSES);
        return (classes.isEmpty() ? Stream.of(block) : classes.values().stream())
                .map(own -> values(block, own))
                .filter(load -> load.number("rate") > 0 && (Modes.sendMessages(scenario) || !load.flag("repair")))
                .toList();
    }

    /** Returns the values of a class, with those of the block for the keys that it omits. */
    private static Parameters values(Section block, Section own) {
        Map<String, Object> values = new LinkedHashMap<>(block.values());
        values.putAll(own.values());
        return new Parameters(MessageLoad.PARAMETERS, values);
    }

    /** Returns the block, followed by its classes. */
    private static Stream<Section> withClasses(Section block) {
        return Stream.concat(Stream.of(block), block.sections(CLASSES).values().stream());
    }

    /** Returns the files of the user's rules. */
    static List<Path> programFiles(Section scenario) {
        return withClasses(scenario.section(KEY))
                .flatMap(block -> ForwardingKey.programFiles(block).stream())
                .toList();
    }

    /** Returns the path of the setting from which a class takes the value of a key: its own, or that of the block. */
    static String path(Scenario scenario, String className, String key) {
        String own = CLASS_PREFIX + className + "." + key;
        return scenario.settings().stream().anyMatch(setting -> setting.path().equals(own)) ? own : KEY + "." + key;
    }

    /** Reports what would keep {@link #read} from working. */
    static void check(Section scenario, List<Problem> problems) {
        if (!scenario.sound(KEY)) {
            return;
        }
        Section block = scenario.section(KEY);
        checkNames(scenario, block, problems);
        for (Section own : withClasses(block).toList()) {
            try {
                MessageLoad.of(values(block, own), MessageLoad.NONE.rule(), 1);
            } catch (RefusalException e) {
                problems.add(own.blockProblem(ConfigCodes.NOT_TOGETHER, String.valueOf(e.getMessage())));
                return;
            }
        }
    }

    private static void checkNames(Section scenario, Section block, List<Problem> problems) {
        Map<String, Section> classes = block.sections(CLASSES);
        if (classes.size() > MAX_CLASSES) {
            problems.add(block.problem(
                    ConfigCodes.NOT_TOGETHER, CLASSES, "there can be at most " + MAX_CLASSES + " classes"));
        }
        classes.forEach((name, own) -> {
            if (!GroupChecks.NAME.matcher(name).matches()) {
                problems.add(own.blockProblem(
                        ConfigCodes.NOT_TOGETHER,
                        "the name of a class must be a letter followed by at most 39 letters, digits, '-' or '_'"));
            }
        });
        List<Axis> axes = scenario.sound("sweep") ? scenario.axes("sweep") : List.of();
        List<String> declared = classes.entrySet().stream()
                .filter(each -> isDeclared(each.getValue(), axes))
                .map(Map.Entry::getKey)
                .toList();
        for (Axis axis : axes) {
            String name = axis.key().startsWith(CLASS_PREFIX) ? axis.key().split("\\.", -1)[2] : "";
            if (!name.isEmpty() && !declared.contains(name)) {
                problems.add(Problem.of(
                        ConfigCodes.UNKNOWN_KEY,
                        axis.origin(),
                        KeyPath.ROOT.child("sweep").child(axis.name()),
                        ComparisonSettings.unknown("class of messages", name, declared)));
            }
        }
    }

    /** Returns false for a class that only a sweep has created, which is what a misspelt name does. */
    private static boolean isDeclared(Section own, List<Axis> axes) {
        return own.origin().source().kind() != Source.Kind.FLAG
                || own.settings().stream()
                        .anyMatch(setting ->
                                axes.stream().noneMatch(axis -> setting.path().startsWith(axis.key())));
    }

    /** Returns the conflicts between the messages and the rest of a scenario. */
    static List<Problem> problems(Scenario scenario, Section section) {
        if (!scenario.publishes()) {
            return List.of();
        }
        Section block = section.section(KEY);
        Map<String, Section> classes = block.sections(CLASSES);
        return scenario.messages().published().entrySet().stream()
                .flatMap(each ->
                        problems(scenario, each.getValue(), block, classes.getOrDefault(each.getKey(), block)).stream())
                .distinct()
                .toList();
    }

    private static List<Problem> problems(Scenario scenario, MessageLoad load, Section block, Section own) {
        List<Problem> problems = new ArrayList<>();
        Scenario.Timing timing = scenario.timing();
        long measuredMicros = timing.durationMicros() - Math.max(timing.warmupMicros(), load.fromMicros());
        if (load.fromMicros() >= timing.durationMicros()) {
            problems.add((own.has("from") ? own : block)
                    .problem(
                            ScenarioCodes.NOTHING_MEASURED,
                            "from",
                            "no message would be measured: publishing starts after the run has ended",
                            "start it earlier, or lengthen 'duration'"));
        } else if (measuredMicros <= load.deadlineMicros()) {
            problems.add(own.blockProblem(
                    ScenarioCodes.NOTHING_MEASURED,
                    "no message would be measured: the deadline of " + Durations.text(load.deadlineMicros())
                            + " fills the " + Durations.text(Math.max(0, measuredMicros))
                            + " that remain after 'warmup' and 'messages.from'",
                    "lengthen 'duration', or shorten 'messages.deadline'"));
        }
        if (load.repair() && load.bytes() > MessageLoad.MAX_REPAIRED_KBYTES * 1_000) {
            problems.add((own.has("kbytes") ? own : block)
                    .problem(
                            ConfigCodes.NOT_TOGETHER,
                            "kbytes",
                            "the code of real nodes spreads messages of at most " + MessageLoad.MAX_REPAIRED_KBYTES
                                    + " kB",
                            RUN_ALONE));
        }
        List<String> names = scenario.groups().names();
        for (String key : List.of("source-group", "subscriber-group")) {
            String name = key.equals("source-group") ? load.sourceGroup() : load.subscriberGroup();
            if (!name.isEmpty() && !names.contains(name)) {
                List<String> help = new ArrayList<>();
                Nearest.question(name, names).ifPresent(help::add);
                help.add(names.isEmpty() ? "declare it under 'groups'" : "there are " + String.join(", ", names));
                problems.add((own.has(key) ? own : block)
                        .problem(
                                ScenarioCodes.BAD_GROUP,
                                key,
                                "there is no group '" + name + "'",
                                help.toArray(String[]::new)));
            }
        }
        return problems;
    }
}
