package egoist.program;

import egoist.protocol.policy.InputTraits;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a running node can switch to an edited version of its neighbour selection script without a restart.
 * It compares the properties that the edited script declares, such as its parameters and the inputs that it needs, with
 * those at the node's start. Thread-safe.
 */
final class ScriptCorrections {
    /** The inputs that a node's peer lacks unless it was built for them. */
    private static final List<Input> NEED_NEW_PEER = Stream.concat(
                    InputTraits.from(InputTraits.Source.MESSAGES, InputTraits.Source.NONE),
                    Stream.of(Input.GROUPS, Input.LANDMARKS, Input.UPTIME))
            .toList();

    /** The parts of a script's description that do not affect how a peer is constructed. */
    private static final List<String> INCIDENTAL =
            List.of("turn", "reads", "about", "warnings", "by", "executable", "beside", "packages");

    private final JsonNode first;
    private final Function<JsonNode, IntFunction<Reads>> declarations;
    private volatile boolean needsNewPeer;

    /** A policy whose script may be corrected. */
    interface Target {
        /** Returns whether the script was edited in a way that only a new peer can follow. */
        boolean needsNewPeer();
    }

    /**
     * @param first the script's description at the node's start
     * @param declarations returns the declaration that belongs to a description
     */
    ScriptCorrections(JsonNode first, Function<JsonNode, IntFunction<Reads>> declarations) {
        this.first = first;
        this.declarations = declarations;
    }

    /** Returns the declaration of a script that has described itself again, or null if it needs a new peer. */
    @Nullable
    IntFunction<Reads> take(JsonNode description, Reads before, int degree) {
        IntFunction<Reads> declaration = declarations.apply(description);
        // The answer is cached, and the peer's thread must not wait for the script to compute it.
        var unused = declaration.apply(DeclaredPolicy.ANY_DEGREE);
        Reads now = declaration.apply(degree);
        needsNewPeer = !essence(first).equals(essence(description))
                || now.isDeclared() != before.isDeclared()
                || NEED_NEW_PEER.stream().anyMatch(input -> now.has(input) != before.has(input));
        return needsNewPeer ? null : declaration;
    }

    private static JsonNode essence(JsonNode description) {
        return description instanceof ObjectNode fields ? fields.deepCopy().without(INCIDENTAL) : description;
    }

    boolean needsNewPeer() {
        return needsNewPeer;
    }
}
