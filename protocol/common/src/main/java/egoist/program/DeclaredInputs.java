package egoist.program;

import egoist.config.InvalidProgramException;
import egoist.config.Nearest;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.Deliveries;
import egoist.protocol.policy.InputTraits;
import egoist.protocol.policy.Observed;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles the inputs that a user's neighbour selection script asks for, such as link costs or the ages of links. It
 * parses the script's list of wanted inputs, and encodes their values in the JSON message that the script receives each
 * time it must choose links. Most values that differ by peer are encoded as pairs of a peer id and a value. The message
 * therefore grows only with the number of peers that the choice involves.
 */
final class DeclaredInputs {
    private final LineBuffer line;
    private final WiringProblem problem;
    private final Observed observed;
    private final boolean forDriver;

    private DeclaredInputs(LineBuffer line, WiringProblem problem, boolean forDriver) {
        this.line = line;
        this.problem = problem;
        this.observed = problem.observed();
        this.forDriver = forDriver;
    }

    /**
     * Parses an object such as {@code {"nearest": 2, "in_links": true}}.
     *
     * @throws InvalidProgramException if a name or a value is invalid
     */
    static Reads parse(String file, JsonNode declared) {
        List<String> names = Arrays.stream(Input.values()).map(Input::label).toList();
        Reads reads = Reads.of();
        try {
            for (Map.Entry<String, JsonNode> entry : declared.properties()) {
                int at = names.indexOf(entry.getKey());
                JsonNode value = entry.getValue();
                if (at < 0) {
                    throw new RefusalException("there is no input '" + entry.getKey() + "'; "
                            + Nearest.question(entry.getKey(), names).orElse("inputs are " + String.join(", ", names)));
                } else if (value.isIntegralNumber() && value.canConvertToInt()) {
                    reads = reads.with(Input.values()[at], value.intValue());
                } else if (!value.isBoolean()) {
                    throw new RefusalException(
                            "'" + entry.getKey() + "' must be true, false or a whole number, not " + value);
                } else if (value.booleanValue()) {
                    reads = reads.with(Input.values()[at]);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidProgramException(file + ": reads: " + e.getMessage());
        }
        return reads;
    }

    /** Describes the inputs that have values for the Python driver, as in {@code costs:SEARCH:BY_CANDIDATE,view:SEARCH:PEERS}. */
    static String describe() {
        StringJoiner text = new StringJoiner(",");
        for (Input input : Input.values()) {
            InputTraits traits = InputTraits.of(input);
            if (traits.format() != InputTraits.Format.NONE) {
                text.add(input.label() + ":" + traits.source() + ":" + traits.format());
            }
        }
        return text.toString();
    }

    /** Appends every input that the script may read, apart from the costs and the links of other peers. */
    static void put(LineBuffer line, WiringProblem problem, boolean forDriver) {
        DeclaredInputs inputs = new DeclaredInputs(line, problem, forDriver);
        for (Input input : Input.values()) {
            if (problem.observations().allows(input)) {
                inputs.put(input);
            }
        }
    }

    private void put(Input input) {
        int[] members = problem.members();
        switch (input) {
            case VIEW -> name(input).put(Objects.requireNonNullElse(observed.view(), new int[0]));
            case LINK_COUNTS ->
                pairs(
                        input,
                        Arrays.stream(members)
                                .filter(peer -> observed.linkCount(peer) >= 0)
                                .toArray(),
                        observed::linkCount);
            case SILENCE -> name(input).put(Boolean.toString(observed.silence()));
            case WEIGHTS -> {
                int[] weights = problem.weights();
                pairs(input, members, peer -> weights == null ? 1 : weights[peer]);
            }
            case IN_LINKS -> name(input).put(observed.inLinks());
            case PARTNER_COSTS ->
                pairs(
                        input,
                        Arrays.stream(observed.partners())
                                .filter(peer -> observed.partnerCost(peer) >= 0)
                                .toArray(),
                        observed::partnerCost);
            case DELIVERIES -> putDeliveries(observed.deliveries());
            case FIRSTS -> {
                int[] neighbours = problem.linkableNeighbours();
                int[] firsts = observed.firsts();
                pairs(input, neighbours, peer -> firsts[Arrays.binarySearch(neighbours, peer)]);
            }
            case TIME -> name(input).put(observed.nowMicros());
            case LINK_AGES -> pairs(input, observed.partners(), observed::linkAgeMicros);
            case KNOWN_FOR -> pairs(input, members, observed::knownForMicros);
            case UPTIME ->
                pairs(
                        input,
                        Arrays.stream(withPartners(members))
                                .filter(peer -> observed.uptimeMicros(peer) >= 0)
                                .toArray(),
                        observed::uptimeMicros);
            case LANDMARKS -> putLandmarks(observed.landmarks());
            case KEYS -> pairs(input, withPartners(members), peer -> observed.key(peer) & MeasureScript.EXACT_BITS);
            case GROUPS ->
                name(input)
                        .put(JsonMapper.shared()
                                .writeValueAsString(Arrays.stream(withPartners(members))
                                        .mapToObj(peer -> List.of(peer, observed.group(peer)))
                                        .toList()));
            case COSTS, NEAREST, SAMPLE, FOREMOST, LINKS, REVIEW -> {}
        }
    }

    /** The members of a problem need not include all linked peers. */
    private int[] withPartners(int[] members) {
        IntStream others = IntStream.of(observed.partners()).filter(peer -> Arrays.binarySearch(members, peer) < 0);
        return IntStream.concat(IntStream.of(members), others).toArray();
    }

    private LineBuffer name(Input input) {
        return line.put(",\"").put(input.label()).put("\":");
    }

    private void pairs(Input input, int[] peers, IntToLongFunction values) {
        name(input).put("[");
        for (int i = 0; i < peers.length; i++) {
            line.put(i == 0 ? "[" : ",[")
                    .put(peers[i])
                    .put(",")
                    .put(values.applyAsLong(peers[i]))
                    .put("]");
        }
        line.put("]");
    }

    private void putLandmarks(Map<Integer, long[]> distances) {
        name(Input.LANDMARKS).put("[");
        String opening = "[";
        for (Map.Entry<Integer, long[]> each : distances.entrySet()) {
            int[] costs =
                    Arrays.stream(each.getValue()).mapToInt(Math::toIntExact).toArray();
            line.put(opening).put(each.getKey()).put(",").put(costs).put("]");
            opening = ",[";
        }
        line.put("]");
    }

    private void putDeliveries(Deliveries deliveries) {
        line.put(",\"messages\":").put(deliveries.messages());
        name(Input.DELIVERIES).put("[");
        for (int partner = 0; partner < deliveries.partners().length; partner++) {
            long[] times = deliveries.lateness(partner);
            int[] lateness = new int[times.length];
            for (int i = 0; i < times.length; i++) {
                lateness[i] = times[i] == Deliveries.NEVER
                        ? PathAlgebra.NO_LINK
                        : (int) Math.min(times[i], Integer.MAX_VALUE);
            }
            line.put(partner == 0 ? "[" : ",[")
                    .put(deliveries.partners()[partner])
                    .put(",");
            (forDriver ? line.putPacked(lateness) : line.putCosts(lateness)).put("]");
        }
        line.put("]");
    }
}
