package egoist.sim.experiment.estimate;

import egoist.protocol.random.SplitMix64;
import egoist.sim.game.GamePlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A small scenario that combines randomly drawn features. */
final class DrawnScenario {
    private static final int NODES = 40;

    private final SplitMix64 random;
    private final StringBuilder groups = new StringBuilder("groups:\n");
    private final StringBuilder groupsWithoutChoices = new StringBuilder("groups:\n");

    /** The text of the scenario, without its policy and its groups. */
    private final String setting;

    private final String policy;

    final boolean simulated;
    /** The nodes that the group {@code listed} names; empty if there is no such group. */
    final List<String> listed = new ArrayList<>();

    /** Draws a scenario, and writes the data files that it names into a folder. */
    DrawnScenario(long seed, Path folder) throws IOException {
        this(seed, folder, "");
    }

    /** Draws a scenario around a given policy, or around a drawn one if the name is empty. */
    DrawnScenario(long seed, Path folder, String given) throws IOException {
        random = new SplitMix64(SplitMix64.mix(seed));
        simulated = random.nextInt(8) == 0;
        List<String> nodes = nodes(folder);
        boolean measured = random.nextInt(2) == 0;
        String network = measured
                ? "{model: matrix, file: delays.csv, unit: ms, kind: rtt, choose: "
                        + oneOf("random", "first", "virtual") + "}"
                : oneOf("geographic", "geographic", "euclidean", "barabasi-albert");
        if (measured && !simulated && !network.contains("virtual")) {
            IntStream.range(0, 3).forEach(i -> listed.add(nodes.get(13 * i + random.nextInt(13))));
        }
        int degree = 3 + random.nextInt(4);
        String mode = simulated ? "mode: protocol\nduration: 190s\nwarmup: 130s\nsample: 60s\n" : game();
        // Only an overlay of this size has shortlists.
        boolean many = mode.contains("exact-up-to") && (!measured || network.contains("virtual"));
        int peers = simulated ? 14 : many ? GamePlan.FEW_PEERS + 1 : NODES;
        setting = "seed: " + seed + "\nseeds: 1\npeers: " + peers + "\nk: " + degree
                + "\nnetwork: {latency: " + network + "}\n"
                + mode
                + sometimes(5, "metric: " + oneOf("load", "bandwidth") + "\n")
                + sometimes(
                        4, "preferences: " + (listed.isEmpty() ? "zipf" : "{model: stake, file: stakes.csv}") + "\n");
        policy = given.isEmpty() ? policy() : given;
        addGroup("a", "share: " + oneOf("10%", "25%", "60%"));
        if (random.nextBoolean()) {
            addGroup("b", "count: " + (1 + random.nextInt(3)));
        }
        if (!listed.isEmpty()) {
            addGroup("listed", "names: " + listed);
        }
    }

    private void addGroup(String name, String members) {
        String choices = sometimes(3, ", accepts-links: false")
                + sometimes(3, ", k: " + (1 + random.nextInt(8)))
                + sometimes(2, ", policy: " + (random.nextInt(12) == 0 ? "eclipse-attacker" : policy()));
        String abilities = sometimes(5, ", access: " + oneOf("0ms", "30ms"))
                + sometimes(6, ", weight: 5")
                + sometimes(12, ", misbehaviour: {" + oneOf("cost-factor: 0.3", "relay: false", "hide: 0.5") + "}");
        groups.append("  " + name + ": {" + members + choices + abilities + "}\n");
        groupsWithoutChoices.append("  " + name + ": {" + members + abilities + "}\n");
    }

    /** Returns the text of a scenario whose peers have the same abilities, but the links of a file. */
    String withLinksOf(String file) {
        return setting + "policies: [{policy: wirings, file: " + file + "}]\n" + groupsWithoutChoices;
    }

    /** Returns the text of the whole scenario. */
    String text() {
        return setting + "policies: [" + policy + "]\n" + groups
                + "applications: [{application: propagation, sources: 2, quantiles: 67%}, {application: propagation, sources: 1, as: b}]\n";
    }

    /** Writes delays and stakes. Numbered nodes are not in the order of their numbers, so no number is a row or an id. */
    private List<String> nodes(Path folder) throws IOException {
        String prefix = oneOf("", "node-");
        List<String> names = IntStream.range(0, NODES)
                .mapToObj(row -> prefix + (7 * row + 3) % NODES)
                .toList();
        int[] x = IntStream.range(0, NODES).map(row -> random.nextInt(200)).toArray();
        StringBuilder delays = new StringBuilder("from,to,rtt_ms\n");
        for (int from = 0; from < NODES; from++) {
            for (int to = from + 1; to < NODES; to++) {
                delays.append(names.get(from) + "," + names.get(to) + ","
                        + (5 + Math.abs(x[from] - x[to]) + random.nextInt(20)) + "\n");
            }
        }
        Files.writeString(folder.resolve("delays.csv"), delays);
        Files.writeString(
                folder.resolve("stakes.csv"),
                names.stream()
                        .map(name -> name + "," + (1 + random.nextInt(50)))
                        .collect(Collectors.joining("\n", "name,stake\n", "\n")));
        return names;
    }

    private String game() {
        return "game: {epochs: 3, order: " + oneOf("id", "random")
                + sometimes(2, ", exact-up-to: 2, sources: 8")
                + sometimes(4, ", start: " + oneOf("joins", "joins", "sampled", "k-closest"))
                + sometimes(12, ", " + oneOf("filter: 8", "source: coordinates")) + "}\n";
    }

    private String policy() {
        String limit = oneOf("most-links: " + (5 + random.nextInt(8)), "in-links: " + oneOf("1.5", "2.5"));
        return switch (random.nextInt(5)) {
            case 0 ->
                oneOf(
                        "k-random",
                        "k-closest",
                        "k-regular",
                        "chord",
                        "kademlia-pns",
                        "mercury",
                        "random-regular",
                        "t-man");
            case 1 ->
                oneOf(
                        "best-response",
                        "hybrid-best-response",
                        "gossipsub-unscored",
                        "short-random-rings",
                        "{policy: bitcoin, most-links: 8}");
            case 2 -> oneOf("bounded-best-response", "{policy: bounded-best-response, landmarks: 8, most-links: 9}");
            case 3 ->
                "{policy: "
                        + oneOf("close-random", "cardano", "x-bot", "perigee-subset, blocks: 5", "gossipsub, blocks: 5")
                        + ", " + limit + "}";
            default ->
                "{policy: "
                        + oneOf(
                                "best-response, links: both-ways",
                                "sampled-best-response, links: both-ways",
                                "close-random")
                        + ", " + limit + "}";
        };
    }

    private String oneOf(String... texts) {
        return texts[random.nextInt(texts.length)];
    }

    private String sometimes(int oneIn, String text) {
        return random.nextInt(oneIn) == 0 ? text : "";
    }
}
