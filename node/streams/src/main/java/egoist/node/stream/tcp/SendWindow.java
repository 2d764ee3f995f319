package egoist.node.stream.tcp;

/**
 * The flow control for the data that a node sends on one forwarded TCP connection. The node keeps every byte until the
 * other node acknowledges it, and stops sending while the unacknowledged bytes fill the window. It asks for an
 * acknowledgement after each eighth of the window, so that acknowledgements arrive before the window is full. The QUIC
 * library quinn uses the same fraction.
 *
 * <p>When the receiving application pauses, a whole window of data stays in the buffers along the route, and takes
 * memory from other connections. The window is therefore only as large as the connection's recent throughput requires.
 * {@link StreamMemory} sets an upper limit.
 */
final class SendWindow {
    /** The number of bytes after which a receiver acknowledges, unless it is asked to do so sooner. */
    static final int MAX_STEP = 1 << 20;

    private static final int STEPS = 8;

    /** A stream that has been idle may use one part in this many of its allowance. */
    private static final int INITIAL_SHARE = 16;

    /**
     * The ticks for which a sender waits for acknowledgements that are held up behind data: 20 s. The wait is long
     * because no second circuit opens during an outage either, and bytes that a sender drops then cannot be sent again
     * if its relay turns out to have died.
     */
    private static final int MAX_STARVED_TICKS = 80;

    /** The ticks after which a second circuit should have brought an acknowledgement: 6 s. */
    private static final int OVERDUE_TICKS = 24;

    /**
     * The further ticks, a minute, for which a sender waits after a second circuit has shown that the receiver does not
     * read either.
     */
    private static final int UNREAD_TICKS = 240;

    private final StreamMemory memory;
    private final ReplayBuffer replay;

    /** The bytes acknowledged in about the last second. */
    private long recent;

    private long acknowledged;

    /** The position before which bytes were dropped for want of memory. */
    private long dropped;

    private int announcedStep = MAX_STEP;
    private Kind kind = Kind.DIRECT;

    /** The ticks for which the window has been full, with no way for an acknowledgement to arrive. */
    private int starvedTicks;

    /** What a window does when memory is scarce, or when acknowledgements are held up behind data. */
    enum Kind {
        /** The window shrinks to the memory that is left, and the sender waits, so that the stream survives its relay. */
        STRICT(StreamMemory.OWN_WINDOW),
        /** No relay can die, so the sender drops its oldest bytes rather than wait, or shrink its window further. */
        DIRECT(StreamMemory.SMALL_WINDOW);

        private final long minBytes;

        Kind(long minBytes) {
            this.minBytes = minBytes;
        }
    }

    SendWindow(StreamMemory memory, ReplayBuffer replay) {
        this.memory = memory;
        this.replay = replay;
    }

    void setKind(Kind kind) {
        this.kind = kind;
        starvedTicks = 0;
    }

    private boolean waits() {
        return kind == Kind.STRICT && starvedTicks < MAX_STARVED_TICKS;
    }

    /** Returns whether the sender waits for a second circuit that does not come. */
    boolean lacksSecondCircuit() {
        return waits() && starvedTicks >= OVERDUE_TICKS;
    }

    /** Notes that a second circuit works. Must be called before its acknowledgement, if there is one, is passed on. */
    void exchanged() {
        starvedTicks = -UNREAD_TICKS;
    }

    /** Notes that no second circuit can be had. The sender then goes on as on a direct route. */
    void stopWaiting() {
        starvedTicks = MAX_STARVED_TICKS;
    }

    void acknowledge(long position) {
        if (position > acknowledged) {
            recent += position - acknowledged;
            acknowledged = position;
            starvedTicks = Math.max(0, starvedTicks);
        }
    }

    long acknowledged() {
        return acknowledged;
    }

    /**
     * Lets the recent rate decay, and counts the time without acknowledgements. Must be called four times a second.
     *
     * @param unread whether the local application keeps this end from reading its circuit
     */
    void tick(boolean unread) {
        recent -= recent / 4;
        starvedTicks = unread && used() >= size() ? Math.min(MAX_STARVED_TICKS, starvedTicks + 1) : 0;
    }

    private long allowance() {
        return memory.allowance(replay.heldBytes());
    }

    private long size() {
        long allowance = allowance();
        long wanted = Math.max(StreamMemory.OWN_WINDOW, allowance / INITIAL_SHARE) + recent;
        return Math.max(kind.minBytes, Math.min(allowance, wanted));
    }

    /**
     * Returns whether the sender must wait for an acknowledgement.
     *
     * @param deaf whether acknowledgements are held up behind the data of the other direction
     */
    boolean isFull(boolean deaf) {
        return used() >= size() && (waits() || !deaf);
    }

    /** Dropped bytes still count, or paused streams would fill the kernel's buffers, which all connections share. */
    private long used() {
        return replay.heldBytes() + Math.max(0, dropped - acknowledged);
    }

    /** Drops the bytes before a position that are acknowledged, or for which there is no memory. */
    void trim(long written, boolean deaf) {
        replay.dropBefore(Math.min(acknowledged, written));
        while (isExcessive(deaf) && replay.startsBefore(written)) {
            replay.dropOldest();
            dropped = replay.start();
        }
    }

    /** What a stream has borrowed is taken back only if hundreds of later streams need it for their own buffers. */
    private boolean isExcessive(boolean deaf) {
        boolean keepsWindow = waits() || (!deaf && allowance() >= kind.minBytes);
        return keepsWindow ? memory.reclaims(replay.heldBytes()) : replay.heldBytes() > allowance();
    }

    /** Small chunks can fill the window with few bytes, so a full window may need a step below an eighth. */
    private int step() {
        long size = size();
        long step = Math.min(MAX_STEP, size / STEPS);
        return (int) Math.max(1, used() < size ? step : Math.min(step, (replay.end() - acknowledged) / 2));
    }

    /** Returns whether the window is in use, and the receiver's step is far from the right one. */
    boolean isStepOutdated() {
        int step = step();
        return used() >= size() / STEPS && (announcedStep > 2 * step || 2 * announcedStep < step);
    }

    /** Returns the number of bytes after which the receiver should acknowledge, and notes that it has been told. */
    int announceStep() {
        announcedStep = step();
        return announcedStep;
    }
}
