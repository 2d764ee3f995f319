package egoist.sim.program;

import egoist.program.CheckedPolicy;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A policy whose decisions a script makes. Made for one cell: the script begins anew with it, in each of its processes. */
final class ScriptPolicy implements WiringPolicy, AutoCloseable {
    /** Characters of a memory as it is sent. */
    private static final int LARGEST_MEMORY = 1 << 19;

    private final ScriptPool pool;
    private final String given;
    private final boolean ring;
    private final LinkUse use;
    private final int ticks;
    private final Deque<ScriptProcess> processes = new ConcurrentLinkedDeque<>();

    /** The last decision of each peer. */
    private final Map<Integer, Decided> decided = new ConcurrentHashMap<>();

    /** What the script wants to be given at the next decision, as JSON. */
    record Kept(String json) implements Memory {}

    private record Decided(long seed, Memory memory) {}

    /**
     * @param given its parameters as JSON
     * @param ring whether Egoist has to keep its overlays connected
     * @param use the direction in which its links carry traffic
     * @param ticks after how many a decision is late, see {@link ScriptPool#TICK_MILLIS}
     */
    ScriptPolicy(ScriptPool pool, String given, boolean ring, LinkUse use, int ticks) {
        this.pool = pool;
        this.given = given;
        this.ring = ring;
        this.use = use;
        this.ticks = ticks;
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        ScriptProcess process = processes.poll();
        if (process == null) {
            process = pool.take();
        }
        try {
            return choose(process, problem);
        } finally {
            if (process.lives()) {
                processes.push(process);
            } else {
                pool.giveBack(process);
            }
        }
    }

    private Wiring choose(ScriptProcess process, WiringProblem problem) {
        String where = CheckedPolicy.where(problem);
        process.greet();
        if (process.owner != this) {
            process.owner = this;
            process.line.begin(given);
        }
        String memory = problem.memory() instanceof Kept kept ? kept.json() : null;
        JsonNode answer = process.ask(process.line.of(++process.turn, problem, memory), ticks, where);
        while (answer.has("ask")) {
            answer = process.ask(EngineAnswers.of(answer, problem, use), ticks, where);
        }
        int[] links = links(answer.path("links"));
        String fault =
                links == null ? "answered without a list of peers in 'links'" : CheckedPolicy.fault(problem, links);
        if (links == null || !fault.isEmpty()) {
            throw process.fault(fault + " (" + where + ")");
        }
        String kept = answer.has("memory") ? answer.path("memory").toString() : "";
        if (kept.length() > LARGEST_MEMORY) {
            throw process.fault("wants to remember " + kept.length() + " characters; " + LARGEST_MEMORY
                    + " are allowed (" + where + ")");
        }
        decided.put(problem.self(), new Decided(problem.seed(), kept.isEmpty() ? Memory.NONE : new Kept(kept)));
        return Wiring.of(links);
    }

    private static int @Nullable [] links(JsonNode list) {
        if (!list.isArray()) {
            return null;
        }
        int[] links = new int[list.size()];
        for (int i = 0; i < links.length; i++) {
            JsonNode link = list.get(i);
            if (!link.isIntegralNumber() || !link.canConvertToInt()) {
                return null;
            }
            links[i] = link.intValue();
        }
        return links;
    }

    /** The script answered links and memory at once. If another decision of the peer came between, it is asked again. */
    @Override
    public Memory remember(WiringProblem problem, Wiring chosen) {
        Decided last = decided.get(problem.self());
        if (last == null || last.seed() != problem.seed()) {
            choose(problem);
            last = decided.get(problem.self());
        }
        return last == null ? Memory.NONE : last.memory();
    }

    @Override
    public Connectivity connectivity() {
        return ring ? Connectivity.RING : Connectivity.SELFISH;
    }

    @Override
    public LinkUse linkUse() {
        return use;
    }

    @Override
    public void close() {
        for (ScriptProcess process = processes.poll(); process != null; process = processes.poll()) {
            pool.giveBack(process);
        }
    }
}
