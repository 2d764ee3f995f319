package egoist.protocol.policy;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;

/**
 * What the links of a {@link WiringProblemBuilder} mean to a two-way policy, if the user has not said how they are used. A
 * released record cannot get more components, so this travels in the place of the problem's memory.
 *
 * @param carrying all links in both directions
 * @param opened the links that the deciding peer has opened
 * @param own the policy's memory
 */
record TwoWayReading(Overlay carrying, Wiring opened, Memory own) implements Memory {
    /** Returns a problem's memory component without any reading. */
    static Memory without(Memory memory) {
        return memory instanceof TwoWayReading reading ? reading.own : memory;
    }
}
