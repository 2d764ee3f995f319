package egoist.node.stream.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A client or service in virtual time. It reads and writes independently, and checks every byte that it reads. */
final class ModelApp {
    private static final int PIECE = 40_000;

    private final Plan plan;
    private ModelTcp.End socket;
    private int piecesWritten;
    private int piecesRead;
    private long written;
    private long read;
    private long writeAfterNanos;
    private long readAfterNanos;
    private boolean writingDone;
    private Ending seen = Ending.NONE;

    /** How an application ends its output, or how it saw its input end. */
    enum Ending {
        NONE,
        END,
        RESET
    }

    /** The event after which an application starts to write. */
    enum Start {
        AT_ONCE,
        AFTER_FIRST_DATA,
        AFTER_END
    }

    /**
     * The behaviour of a simulated application.
     *
     * @param writePauses the seconds to pause before each write, by the number of the write
     * @param readPauses the seconds to pause before each read, by the number of the read
     */
    record Plan(
            Start start,
            long bytes,
            Ending ending,
            Map<Integer, Integer> writePauses,
            Map<Integer, Integer> readPauses,
            Pace pace) {
        Plan(
                Start start,
                long bytes,
                Ending ending,
                Map<Integer, Integer> writePauses,
                Map<Integer, Integer> readPauses) {
            this(start, bytes, ending, writePauses, readPauses, new Pace(PIECE, 0, 0));
        }

        Plan paced(int pieceBytes, int writeMillis, int readMillis) {
            return new Plan(
                    start, bytes, ending, writePauses, readPauses, new Pace(pieceBytes, writeMillis, readMillis));
        }

        static Plan sending(long bytes) {
            return new Plan(Start.AT_ONCE, bytes, Ending.END, Map.of(), Map.of());
        }

        Plan pausingWrites(int piece, int seconds) {
            return new Plan(start, bytes, ending, Map.of(piece, seconds), readPauses);
        }

        Plan pausingReads(int piece, int seconds) {
            return new Plan(start, bytes, ending, writePauses, Map.of(piece, seconds));
        }
    }

    /** The size of each write, and the pauses after every write and read. */
    record Pace(int pieceBytes, int writeMillis, int readMillis) {}

    /** The number of bytes that an application has read, and how its input ended. */
    record Observed(long bytes, Ending ending) {}

    ModelApp(Plan plan) {
        this.plan = plan;
    }

    void connect(ModelTcp.End end, long now) {
        assertEquals(null, socket, "a service was connected twice for one stream");
        socket = end;
        writeAfterNanos = now + pause(plan.writePauses, 0);
        readAfterNanos = now + pause(plan.readPauses, 0);
    }

    private static long pause(Map<Integer, Integer> pauses, int piece) {
        return TimeUnit.SECONDS.toNanos(pauses.getOrDefault(piece, 0));
    }

    private static byte at(long position) {
        return (byte) (position ^ position >> 8 ^ position >> 16);
    }

    void step(long now) {
        if (socket == null || isDone()) {
            return;
        }
        read(now);
        write(now);
        if (isDone()) {
            socket.close();
        }
    }

    private void read(long now) {
        try {
            while (seen == Ending.NONE && now >= readAfterNanos) {
                ModelTcp.Packet packet = socket.read();
                if (packet == null) {
                    return;
                }
                for (byte one : packet.bytes()) {
                    if (one != at(read++)) {
                        throw new AssertionError("wrong byte at position " + (read - 1));
                    }
                }
                seen = packet.type() == FrameType.END ? Ending.END : seen;
                readAfterNanos = now
                        + pause(plan.readPauses, ++piecesRead)
                        + TimeUnit.MILLISECONDS.toNanos(plan.pace.readMillis);
            }
        } catch (ModelTcp.Reset e) {
            seen = Ending.RESET;
        }
    }

    private void write(long now) {
        boolean started = plan.start == Start.AT_ONCE
                || seen != Ending.NONE
                || (plan.start == Start.AFTER_FIRST_DATA && read > 0);
        try {
            while (started && !writingDone && now >= writeAfterNanos) {
                if (written == plan.bytes) {
                    finishWriting();
                    return;
                }
                if (!writePiece(now)) {
                    return;
                }
            }
        } catch (ModelTcp.Reset e) {
            writingDone = true;
        }
    }

    private boolean writePiece(long now) throws ModelTcp.Reset {
        if (socket.isFull()) {
            return false;
        }
        byte[] piece = new byte[(int) Math.min(plan.pace.pieceBytes, plan.bytes - written)];
        for (int i = 0; i < piece.length; i++) {
            piece[i] = at(written + i);
        }
        socket.write(new ModelTcp.Packet(FrameType.DATA, piece));
        written += piece.length;
        writeAfterNanos =
                now + pause(plan.writePauses, ++piecesWritten) + TimeUnit.MILLISECONDS.toNanos(plan.pace.writeMillis);
        return true;
    }

    private void finishWriting() throws ModelTcp.Reset {
        if (plan.ending == Ending.END) {
            writingDone = true;
            socket.write(ModelTcp.Packet.END);
        } else if (plan.ending == Ending.RESET && socket.hasSentAll()) {
            writingDone = true;
            seen = Ending.RESET;
            socket.abort();
        }
    }

    /** Ends as a killed process does. */
    void vanish() {
        writingDone = true;
        seen = Ending.RESET;
        socket.abort();
    }

    boolean isDone() {
        return writingDone && seen != Ending.NONE;
    }

    boolean isConnected() {
        return socket != null;
    }

    Observed observed() {
        return new Observed(read, seen);
    }
}
