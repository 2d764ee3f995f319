package egoist.sim.game.internal;

/** Receives the numbers that the policies of a game record. The calls never overlap. */
@FunctionalInterface
public interface RecordSink {
    RecordSink NONE = (peer, atMicros, name, value) -> {};

    /** @param atMicros the time of the turn, or that at which a timer was due */
    void recorded(int peer, long atMicros, String name, double value);
}
