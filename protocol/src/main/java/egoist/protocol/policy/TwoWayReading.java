package egoist.protocol.policy;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;

/**
 * Lets one input built by {@link WiringProblemBuilder} serve both policies with one-way links and policies with
 * bidirectional links. The builder does not know which kind of policy will be used. It therefore builds the input for
 * one-way links, and attaches this record with the bidirectional version of the same links.
 *
 * <p>The record is stored in the {@code memory} field of {@link WiringProblem} and wraps the field's real value,
 * because adding a field to that public record would break existing programs.
 *
 * @param carrying all links in both directions
 * @param opened the links that the choosing peer has opened
 * @param own the real value of the field, which is the policy's saved state
 */
record TwoWayReading(Overlay carrying, Wiring opened, Memory own) implements Memory {
    /** Returns a problem's memory component without any reading. */
    static Memory without(Memory memory) {
        return memory instanceof TwoWayReading reading ? reading.own : memory;
    }
}
