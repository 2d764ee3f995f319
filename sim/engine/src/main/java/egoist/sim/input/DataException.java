package egoist.sim.input;

import egoist.config.ErrorWording;
import egoist.protocol.parameter.RefusalException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Thrown when a data file that the user supplied cannot be used. The message is shown to the user. It names the file
 * and, if known, the line and column. It also says what was found, what is allowed, and which setting would resolve the
 * problem. Code that acts on such a setting takes it from {@link #proposal}, never from the message.
 */
public final class DataException extends RefusalException {
    /**
     * Settings with which a reader gets past a refusal. If the message offers several, these are the first.
     *
     * @param lastResort whether they are probably wrong, so that the refusals which follow from them would mislead
     */
    public record Proposal(Map<String, String> settings, boolean lastResort) {
        private static final Proposal NONE = new Proposal(Map.of(), false);
    }

    private transient Proposal proposal = Proposal.NONE;

    public DataException(String message) {
        super(message);
    }

    /** Creates an error that keeps the proposal of its cause. */
    public DataException(String message, Throwable cause) {
        super(message, cause);
        this.proposal = proposal(cause);
    }

    /** Creates an error about a whole file: {@code file: what}. */
    public static DataException in(Path file, String what) {
        return new DataException(file + ": " + what);
    }

    /** Creates an error about a whole file that asks for one of several values of a setting, and proposes the first. */
    public static DataException choice(Path file, String problem, String key, List<String> values) {
        return in(file, problem + "; " + ErrorWording.chooseOne(key, values)).proposing(key, values.get(0));
    }

    /** Creates an error at a position in a text: {@code file:line:column: what}, both counted from 1. */
    public static DataException at(Path file, int line, int column, String what) {
        return new DataException(file + ":" + line + ":" + column + ": " + what);
    }

    /** Creates an error about a cell of a table: {@code file:line: field 5: what}. The index counts from 0. */
    public static DataException inField(Path file, int line, int index, String what) {
        return new DataException(file + ":" + line + ": field " + (index + 1) + ": " + what);
    }

    /** Sets the proposal, and returns this error. */
    public DataException proposing(Proposal settings) {
        proposal = settings;
        return this;
    }

    public DataException proposing(Map<String, String> settings) {
        return proposing(new Proposal(settings, false));
    }

    public DataException proposing(String key, String value) {
        return proposing(Map.of(key, value));
    }

    /** Returns the proposal of a failure, or of the refusal that it wraps. It may have no settings. */
    public static Proposal proposal(Throwable failure) {
        if (failure instanceof DataException refusal) {
            return refusal.proposal;
        }
        return failure.getCause() instanceof DataException cause ? cause.proposal : Proposal.NONE;
    }
}
