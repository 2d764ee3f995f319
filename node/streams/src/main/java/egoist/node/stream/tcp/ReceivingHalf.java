package egoist.node.stream.tcp;

/**
 * The state of the incoming direction of a forwarded TCP connection, from the other node to the local application. It
 * buffers no data: the thread that reads from the other node writes each frame to the application before it reads the
 * next frame. Once the application is gone, incoming data are discarded.
 */
final class ReceivingHalf {
    /**
     * The states and their transitions. The arrows marked "discard" are taken when the application goes away.
     *
     * <pre>
     * DELIVERING &lt;--&gt; READY --&gt; DELIVERING_END --&gt; ENDED
     *      |            |              |             |
     *      +- discard --+              +-- discard --+
     *            v                            v
     *       DISCARDING               DISCARDING_AFTER_END
     * </pre>
     */
    private enum State {
        /** The next frame can be delivered. */
        READY,
        /** A thread is writing data to the application, and reads no frames meanwhile. */
        DELIVERING,
        /** A thread is passing the end of the data on to the application. */
        DELIVERING_END,
        /** The application has received all data and their end. */
        ENDED,
        /** The application is gone. Data are still acknowledged, or their sender would wait for ever. */
        DISCARDING,
        /** The application is gone, but the end of the data had arrived before. */
        DISCARDING_AFTER_END
    }

    final AckSchedule acks = new AckSchedule();
    private State state = State.READY;
    private long position;
    private volatile long deliveredBytes;

    /** Returns the position up to which everything has been received. */
    long position() {
        return position;
    }

    /** Returns the number of bytes passed to the application. Needs no lock. */
    long deliveredBytes() {
        return deliveredBytes;
    }

    long discardedBytes() {
        return position - deliveredBytes;
    }

    /** Returns whether the application still expects data. */
    boolean isOpen() {
        return state == State.READY || state == State.DELIVERING;
    }

    boolean isDelivering() {
        return state == State.DELIVERING || state == State.DELIVERING_END;
    }

    boolean isDiscarding() {
        return state == State.DISCARDING || state == State.DISCARDING_AFTER_END;
    }

    /** Returns whether the end of the data arrived while the application still expected data. */
    boolean hasEnded() {
        return !isOpen() && state != State.DISCARDING;
    }

    /** Returns whether the application has received all data and their end. */
    boolean isComplete() {
        return state == State.ENDED;
    }

    /** Moves on to the position after a frame. Returns false if the frame has nothing new. */
    boolean advanceTo(long next) {
        boolean isNew = !hasEnded() && next > position;
        position = isNew ? next : position;
        return isNew;
    }

    /** Begins to deliver the new frame, which holds data or their end. Returns false if the frame is discarded. */
    boolean beginDelivery(boolean end) {
        if (state != State.READY) {
            return false;
        }
        state = end ? State.DELIVERING_END : State.DELIVERING;
        deliveredBytes = end ? deliveredBytes : position;
        return true;
    }

    void endDelivery() {
        state = switch (state) {
            case DELIVERING -> State.READY;
            case DELIVERING_END -> State.ENDED;
            case READY, ENDED, DISCARDING, DISCARDING_AFTER_END -> state;
        };
    }

    void discard() {
        state = hasEnded() ? State.DISCARDING_AFTER_END : State.DISCARDING;
    }
}
