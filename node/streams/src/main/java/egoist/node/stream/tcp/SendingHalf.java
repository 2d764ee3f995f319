package egoist.node.stream.tcp;

import org.jspecify.annotations.Nullable;

/**
 * The state of the outgoing direction of a forwarded TCP connection, from the local application to the other node. This
 * class keeps the application's data until the other node acknowledges them, and supplies the next frame to send.
 */
final class SendingHalf {
    /**
     * In every state, the data that the application has already sent go out before any other frame. Each arrow is
     * labelled with the method that causes the transition.
     *
     * <pre>
     * OPEN --end--&gt; ENDED --complete--&gt; DONE
     *   |             |
     * reset         reset
     *   v             v
     * RESET    ENDED_THEN_RESET
     * </pre>
     */
    private enum State {
        /** The application may send more data. */
        OPEN,
        /** The application has sent all its data, so {@link FrameType#END} follows them. */
        ENDED,
        /** Both directions have ended normally, so {@link FrameType#DONE} follows the end. */
        DONE,
        /** The application's connection was reset before its data ended, so {@link FrameType#RESET} follows them. */
        RESET,
        /** The application's connection was reset after its data had ended, so the reset follows the end. */
        ENDED_THEN_RESET
    }

    final SendWindow window;
    private final ReplayBuffer replay;
    private State state = State.OPEN;
    private volatile long sentBytes;

    SendingHalf(StreamMemory memory) {
        this.replay = new ReplayBuffer(memory);
        this.window = new SendWindow(memory, replay);
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns whether the application has ended its data normally, whatever has happened since. */
    boolean hasEnded() {
        return state != State.OPEN && state != State.RESET;
    }

    /** Returns whether the application's connection is closed, normally or by a reset. */
    boolean isClosed() {
        return state != State.OPEN && state != State.ENDED;
    }

    boolean isDone() {
        return state == State.DONE;
    }

    /** Appends data of the application in the state {@code OPEN}, and takes ownership of the array. */
    void append(byte[] bytes, int length) {
        replay.append(bytes, length);
        sentBytes = replay.end();
    }

    void end() {
        state = state == State.OPEN ? State.ENDED : state;
    }

    void complete() {
        state = state == State.ENDED ? State.DONE : state;
    }

    void reset() {
        state = switch (state) {
            case OPEN -> State.RESET;
            case ENDED -> State.ENDED_THEN_RESET;
            case DONE, RESET, ENDED_THEN_RESET -> state;
        };
    }

    /** Returns the number of bytes that the application has sent. Needs no lock. */
    long sentBytes() {
        return sentBytes;
    }

    boolean hasRoomToOpen() {
        return replay.heldBytes() < FrameType.MAX_BODY;
    }

    /** Returns whether the network has accepted all data on that circuit. */
    boolean isWrittenTo(Attachment out) {
        return out.outPosition == replay.end() && !out.circuit.isWritingData();
    }

    /** Returns the data that a circuit has yet to write, or null. */
    @Nullable
    Output nextData(Attachment to) {
        return to.outPosition < replay.end() ? to.write(replay.at(to.outPosition)) : null;
    }

    /** Returns the next frame for a circuit that has written all data, or null if only more data can follow. */
    @Nullable
    Output nextClosingFrame(Attachment to) {
        if (hasEnded() && to.outPosition == replay.end()) {
            return to.writeEnd();
        }
        return switch (state) {
            case OPEN, ENDED -> null;
            case DONE -> Output.of(FrameType.DONE);
            case RESET, ENDED_THEN_RESET -> Output.RESET;
        };
    }

    /** Returns the position after the last one that was sent. The end of the data takes one position. */
    private long endPosition() {
        return replay.end() + (hasEnded() ? 1 : 0);
    }

    void acknowledge(long position) {
        window.acknowledge(Math.min(position, endPosition()));
    }

    /** Returns the position up to which the other end has acknowledged the data. */
    long acknowledged() {
        return window.acknowledged();
    }

    /** Returns whether the other node has received all data so far, and their end if they have ended. */
    boolean isAcknowledged() {
        return acknowledged() == endPosition();
    }

    /** Returns the position at which a new circuit continues: the oldest unacknowledged one that is still kept. */
    long resumePosition() {
        return Math.max(acknowledged(), replay.start());
    }

    /** Frees the data before a position, acknowledged or not. */
    void dropBefore(long position) {
        replay.dropBefore(position);
    }
}
