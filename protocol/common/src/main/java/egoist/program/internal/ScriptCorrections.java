package egoist.program.internal;

import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.internal.DeclaredPolicy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether a running peer can take a script that was edited since its node's start. Thread-safe. */
final class ScriptCorrections {
    /** The inputs that a node's peer has for every declared policy. It collects the others only if it was built to. */
    private static final Set<Input> AT_HAND = EnumSet.of(
            Input.COSTS,
            Input.NEAREST,
            Input.SAMPLE,
            Input.VIEW,
            Input.FOREMOST,
            Input.LINKS,
            Input.LINK_COUNTS,
            Input.WEIGHTS,
            Input.IN_LINKS,
            Input.PARTNER_COSTS,
            Input.TIME,
            Input.LINK_AGES,
            Input.KNOWN_FOR,
            Input.KEYS);

    /** The parts of a script's description on which the construction of a peer does not depend. */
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
                || EnumSet.complementOf(EnumSet.copyOf(AT_HAND)).stream()
                        .anyMatch(input -> now.has(input) != before.has(input));
        return needsNewPeer ? null : declaration;
    }

    private static JsonNode essence(JsonNode description) {
        return description instanceof ObjectNode fields ? fields.deepCopy().without(INCIDENTAL) : description;
    }

    boolean needsNewPeer() {
        return needsNewPeer;
    }
}
