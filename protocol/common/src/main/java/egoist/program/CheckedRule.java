package egoist.program;

import egoist.config.InvalidProgramException;
import egoist.config.UserProgram;
import egoist.protocol.forwarding.Forwarding;
import egoist.protocol.forwarding.ForwardingProblem;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.Piece;
import egoist.protocol.forwarding.Pieces;
import egoist.protocol.parameter.RefusalException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a user-written forwarding rule, which decides to whom a peer passes each broadcast message, and checks that
 * each decision is valid. The first decision, and every hundredth after it, is computed twice and compared. That
 * detects most rules that are not deterministic.
 */
public final class CheckedRule implements ForwardingRule {
    private static final int ASKED_TWICE = 100;
    private static final long MAX_WAIT_MICROS = 10_000_000;

    private final String file;
    private final ForwardingRule rule;
    private final ProgramContext context;
    private final @Nullable Pieces pieces;
    private final AtomicLong decisions = new AtomicLong();

    private CheckedRule(String file, ProgramContext context, ForwardingRule rule) {
        this.context = context;
        this.file = file;
        this.rule = rule;
        this.pieces = rule.pieces();
        if (rule.meshDegree() < 0 || rule.waitMicros() < 0 || rule.waitMicros() > MAX_WAIT_MICROS) {
            throw new RefusalException(file + " needs a mesh degree of 0 or more, and a wait of 0 to 10 s");
        }
    }

    /** Returns a copy of the program that wraps each rule it creates. */
    public static UserProgram in(UserProgram program) {
        String file = String.valueOf(program.files().get(0).getFileName());
        return program.with(made -> {
            ProgramContext context = ProgramContext.of(made.getClass());
            return context.get(() -> new CheckedRule(file, context, (ForwardingRule) made));
        });
    }

    ForwardingRule inner() {
        return rule;
    }

    CheckedRule around(ForwardingRule other) {
        return new CheckedRule(file, context, other);
    }

    /** Describes the input of a forwarding decision for error messages. */
    static String where(ForwardingProblem problem) {
        Piece piece = problem.piece();
        return "peer " + problem.self() + (piece == null ? ", " : ", piece " + piece.index() + " of ") + "a message of "
                + problem.bytes() + " bytes from " + problem.source();
    }

    @Override
    public Forwarding forward(ForwardingProblem problem) {
        Forwarding answer = checked(problem);
        if (decisions.getAndIncrement() % ASKED_TWICE == 0) {
            Forwarding again = checked(problem);
            if (!again.equals(answer)) {
                throw new InvalidProgramException(file + " made two different decisions for one problem, " + answer
                        + " and " + again + " (" + where(problem) + "): a rule must depend only on the problem");
            }
        }
        return answer;
    }

    private Forwarding checked(ForwardingProblem problem) {
        try {
            // The driver reuses its arrays, so a rule that sorts them in place must get copies.
            Forwarding answer = present(context.get(() -> rule.forward(new ForwardingProblem(
                    problem.self(),
                    problem.source(),
                    problem.sender(),
                    problem.bytes(),
                    problem.partners().clone(),
                    problem.costs().clone(),
                    problem.mesh().clone(),
                    problem.seed(),
                    problem.topology(),
                    problem.piece()))));
            return answer.checked(problem);
        } catch (InvalidProgramException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            String line = Arrays.stream(e.getStackTrace())
                    .filter(frame -> file.equals(frame.getFileName()))
                    .map(frame -> " line " + frame.getLineNumber())
                    .findFirst()
                    .orElse("");
            String reason = line.isEmpty() && e instanceof IllegalArgumentException ? e.getMessage() : e.toString();
            throw new InvalidProgramException(file + line + ": " + reason + " (" + where(problem) + ")");
        }
    }

    private static Forwarding present(@Nullable Forwarding answer) {
        if (answer == null) {
            throw new RefusalException("it returned null; Forwarding.NONE sends nothing");
        }
        return answer;
    }

    @Override
    public boolean needsOverlay() {
        return rule.needsOverlay();
    }

    @Override
    public int meshDegree() {
        return rule.meshDegree();
    }

    @Override
    public boolean forwardsChunks() {
        return rule.forwardsChunks();
    }

    @Override
    public long waitMicros() {
        return rule.waitMicros();
    }

    @Override
    public @Nullable Pieces pieces() {
        return pieces;
    }
}
