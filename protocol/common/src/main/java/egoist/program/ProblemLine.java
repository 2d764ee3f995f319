package egoist.program;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the input for one peer's choice of links as a line of JSON for a user's script. Each script process has its
 * own encoder, which leaves out the data that the process has already received. In particular, only the overlay links
 * that have changed are sent. With 1,000 peers, those are about a tenth of all links.
 */
final class ProblemLine {
    /** Stands for the requester if the script is to choose its links. */
    static final int CHOOSE = -2;

    private final LineBuffer line = new LineBuffer();
    private final boolean forDriver;
    private int[][] rows = {};
    private int[] members = {};
    private int @Nullable [] weights;
    private int degree;
    private @Nullable PathAlgebra paths;
    private @Nullable String given;
    private boolean sendsOrder;

    /** @param forDriver whether Egoist's own Python driver reads the lines, which knows some shorthands */
    ProblemLine(boolean forDriver) {
        this.forDriver = forDriver;
    }

    /** Resets the encoder, so that the next line contains the whole problem and the given script parameters. */
    void begin(String parameters) {
        rows = new int[0][];
        members = new int[0];
        weights = null;
        degree = 0;
        paths = null;
        sendsOrder = false;
        given = parameters;
    }

    /**
     * Sets whether the next lines rank the candidates by cost. Python's driver asks for that while its script calls
     * {@code nearest()}, because Java sorts several times as fast.
     */
    void sendOrder(boolean wanted) {
        sendsOrder = wanted && forDriver;
    }

    /**
     * Encodes a problem, together with the JSON in {@code memory} unless that is null.
     *
     * @param requester the peer that requests a link, {@link InLinkRule#NO_REQUEST} for a review, or {@link #CHOOSE}
     */
    byte[] of(int turn, WiringProblem problem, @Nullable String memory, int requester) {
        line.clear().put("{\"turn\":").put(turn);
        if (given != null) {
            line.put(",\"given\":").put(given);
            given = null;
        }
        line.put(",\"self\":").put(problem.self());
        // JavaScript integers have only 53 bits.
        line.put(",\"seed\":").put(problem.seed() >>> 11);
        line.put(",\"current\":").put(problem.current().toArray());
        putChangedSettings(problem);
        if (problem.ring() != problem.members() && !Arrays.equals(problem.ring(), problem.members())) {
            line.put(",\"ring\":").put(problem.ring());
        }
        if (problem.ties() != problem.self()) {
            line.put(",\"ties\":").put(problem.ties());
        }
        if (memory != null) {
            line.put(",\"memory\":").put(memory);
        }
        LetterLines.put(line, problem);
        if (requester != CHOOSE) {
            line.put(",\"request\":")
                    .put(requester)
                    .put(",\"room\":")
                    .put(problem.observed().room());
        }
        if (problem.observations().access() != null) {
            putCandidates(problem);
            if (problem.observations().allows(Input.COSTS)) {
                putDeclaredCosts(problem);
            }
            DeclaredInputs.put(line, problem, forDriver);
        } else {
            putChangedWeights(problem);
            if (hasEqualCosts(problem)) {
                line.put(",\"alike\":true");
            } else if (sendsOrder) {
                putOrder(problem);
            }
            line.put(",\"costs\":").putCosts(costs(problem));
        }
        if (problem.observations().allows(Input.LINKS)) {
            links(problem.overlay());
        }
        return line.put("}\n").bytes();
    }

    /**
     * Appends the number of links k, the rule for combining link costs into path costs and the member peers.
     * Each is appended only if it has changed since the last line.
     */
    private void putChangedSettings(WiringProblem problem) {
        if (degree != problem.degree()) {
            degree = problem.degree();
            line.put(",\"k\":").put(degree);
        }
        if (paths != problem.algebra()) {
            paths = problem.algebra();
            line.put(paths == PathAlgebra.ADDITIVE ? ",\"paths\":\"sum\"" : ",\"paths\":\"narrowest\"");
        }
        if (!Arrays.equals(members, problem.members())) {
            members = problem.members().clone();
            line.put(",\"members\":").put(members);
        }
    }

    /** Parsing numbers is the driver's largest cost, so it gets null if the candidates are all other members. */
    private void putCandidates(WiringProblem problem) {
        int[] candidates = problem.linkable();
        int self = Arrays.binarySearch(members, problem.self());
        line.put(",\"candidates\":");
        if (forDriver
                && self >= 0
                && candidates.length == members.length - 1
                && Arrays.equals(candidates, 0, self, members, 0, self)
                && Arrays.equals(candidates, self, candidates.length, members, self + 1, members.length)) {
            line.put("null");
        } else {
            line.put(candidates);
        }
    }

    /** Python's driver gets the list in a string, which it parses only if the script reads a cost. */
    private void putDeclaredCosts(WiringProblem problem) {
        int[] all = problem.linkCosts();
        int[] costs = Arrays.stream(problem.linkable()).map(peer -> all[peer]).toArray();
        String quote = forDriver ? "\"" : "";
        line.put(",\"costs\":").put(quote).put(costs).put(quote);
        // If all links cost the same, their order depends on links that the script may not see.
        if (sendsOrder || hasEqualCosts(problem)) {
            putOrder(problem);
        }
    }

    private void putOrder(WiringProblem problem) {
        int[] candidates = problem.linkable();
        line.put(",\"order\":").put(KClosest.best(problem, candidates, candidates.length));
    }

    private void putChangedWeights(WiringProblem problem) {
        int[] now = problem.weights();
        if (!Arrays.equals(weights, now)) {
            weights = now == null ? null : now.clone();
            line.put(",\"weights\":");
            if (now == null) {
                line.put("null");
            } else {
                line.put(now);
            }
        }
    }

    /**
     * Returns the costs of the deciding peer's possible links. A peer that may not be chosen is marked as having no
     * link.
     */
    private static int[] costs(WiringProblem problem) {
        int[] costs = problem.linkCosts();
        if (problem.candidates() == null && problem.members().length == costs.length) {
            return costs;
        }
        int[] allowed = new int[costs.length];
        Arrays.fill(allowed, PathAlgebra.NO_LINK);
        for (int peer : problem.linkable()) {
            allowed[peer] = costs[peer];
        }
        return allowed;
    }

    /** Returns whether all possible links of the deciding peer have the same cost, so that cost cannot rank them. */
    private static boolean hasEqualCosts(WiringProblem problem) {
        int cost = PathAlgebra.NO_LINK;
        for (int peer : problem.members()) {
            int other = peer == problem.self() ? PathAlgebra.NO_LINK : problem.linkCosts()[peer];
            if (other != PathAlgebra.NO_LINK && cost != PathAlgebra.NO_LINK && other != cost) {
                return false;
            }
            cost = other == PathAlgebra.NO_LINK ? cost : other;
        }
        return true;
    }

    private void links(Overlay overlay) {
        int before = rows.length;
        if (before != overlay.peers()) {
            rows = new int[overlay.peers()][];
        }
        if (before > rows.length) {
            line.put(",\"ids\":").put(rows.length);
        }
        line.put(",\"links\":[");
        boolean first = true;
        // The last problem may have been another peer's. A program that ignores "ids" must lose its links too.
        for (int peer = rows.length; peer < before; peer++) {
            line.put(first ? "[" : ",[").put(peer).put("]");
            first = false;
        }
        for (int peer = 0; peer < rows.length; peer++) {
            int from = peer * overlay.stride();
            int[] row = rows[peer];
            if (row == null || !same(row, overlay, from, overlay.degree(peer))) {
                row = new int[2 * overlay.degree(peer)];
                line.put(first ? "[" : ",[").put(peer);
                for (int link = 0; link < overlay.degree(peer); link++) {
                    row[2 * link] = overlay.targets()[from + link];
                    row[2 * link + 1] = overlay.costs()[from + link];
                    line.put(",").put(row[2 * link]).put(",").put(row[2 * link + 1]);
                }
                line.put("]");
                rows[peer] = row;
                first = false;
            }
        }
        line.put("]");
    }

    private static boolean same(int[] row, Overlay overlay, int from, int links) {
        if (row.length != 2 * links) {
            return false;
        }
        for (int link = 0; link < links; link++) {
            if (row[2 * link] != overlay.targets()[from + link] || row[2 * link + 1] != overlay.costs()[from + link]) {
                return false;
            }
        }
        return true;
    }
}
