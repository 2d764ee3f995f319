import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.io.FileWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Links to, writes to and names random peers of which it has ever heard, sets timers, and logs each call for TalkingContractTest.
 *
 * @param log the file to which the calls are appended
 * @param input an input to declare besides the time
 * @param picky whether every third peer refuses most links
 */
public record Witness(String log, String input, boolean picky) implements TalkingPolicy {
    /** The seed of the incarnation's first call, the number of its calls, and all peers of which it has heard. */
    record Past(long incarnation, int calls, int[] known) implements Memory {}

    public Witness() {
        this("calls.log", "TIME", false);
    }

    @Override
    public Reads reads(int degree) {
        Reads time = Reads.of(Reads.Input.TIME);
        return input.equals("NEAREST") ? time.with(Reads.Input.NEAREST, 1) : time.with(Reads.Input.valueOf(input));
    }

    @Override
    public InLinkRule inLinkRule() {
        return picky ? (problem, peer) -> problem.self() % 3 == 0 && problem.seed() % 4 != 0 ? new int[] {peer} : new int[0] : null;
    }

    @Override
    public Choice decide(WiringProblem problem) {
        return call(problem, "round", -1, 0, new int[0]);
    }

    @Override
    public Choice receive(WiringProblem problem, int sender, Object value, int[] peers) {
        return call(problem, sender == problem.self() ? "timer" : "letter", sender, (Long) ((List<?>) value).get(0), peers);
    }

    private Choice call(WiringProblem problem, String kind, int sender, long cause, int[] peers) {
        SplitMix64 random = new SplitMix64(problem.seed());
        Past past = problem.memory() instanceof Past kept ? kept : new Past(problem.seed(), 0, new int[0]);
        int[] known = IntStream.concat(IntStream.of(past.known), IntStream.of(problem.linkable())).distinct().toArray();
        int[] named = {known[random.nextInt(known.length)], problem.self(), known[0]};
        int to = kind.equals("letter") && random.nextInt(3) > 0 ? -1 : known[random.nextInt(known.length)];
        if (to >= 0) {
            problem.tell(to, List.of(problem.seed(), "x".repeat(1_000)), named);
        }
        long after = random.nextInt(3) > 0 && !kind.equals("round") ? -1 : Math.max(0, random.nextLong(-3_000_000, 25_000_000));
        if (after >= 0) {
            problem.tellSelf(after, List.of(problem.seed()), named);
        }
        int[] links = kind.equals("round") || random.nextInt(8) == 0
                ? random.ints(random.nextInt(1, 2 + problem.degree()), 0, known.length).map(at -> known[at]).distinct().limit(problem.degree()).toArray()
                : problem.current().toArray();
        problem.record("calls", past.calls);
        write(kind, problem.self(), problem.seed(), problem.observed().nowMicros(), past.incarnation, past.calls, sender, cause, peers,
                problem.linkable(), problem.current().toArray(), links, to, after, named);
        return new Choice(Wiring.of(links), new Past(past.incarnation, past.calls + 1, known));
    }

    private void write(Object... fields) {
        try (FileWriter out = new FileWriter(log, true)) {
            out.write(String.join(";", Arrays.stream(fields).map(each -> each instanceof int[] ids ? Arrays.toString(ids) : "" + each).toList()) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
