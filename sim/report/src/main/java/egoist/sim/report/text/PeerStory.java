package egoist.sim.report.text;

import egoist.io.DurationText;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.report.NumberText;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.Link;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.PeerPlace;
import egoist.sim.report.results.ResultRows.RewiringRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes the text of {@code egoist sim trace}, which describes how one peer changed its links during a finished
 * simulation. It replays the link changes of all peers from {@code rewirings.csv}, and recomputes the peer's paths
 * before and after each of its changes.
 *
 * <p>The file also records the peer's path cost before and after each change. If link costs changed during the
 * simulation, the cost of the recomputed paths may differ from the recorded cost. The text then leaves those paths out.
 */
public final class PeerStory {
    private final Treatment treatment;
    private final int peer;
    private final Map<Integer, String> places;
    private final List<RewiringRow> log;
    private final String unit;
    /** The peer's group; empty if the run has no groups. */
    private final String group;

    private PeerStory(Treatment treatment, int peer, Map<Integer, String> places, List<RewiringRow> log, String group) {
        this.group = group;
        this.treatment = treatment;
        this.peer = peer;
        this.places = places;
        this.log = log;
        String name = Treatment.unit(treatment.metric());
        this.unit = name.isEmpty() ? "" : " " + name;
    }

    /** Returns the treatments (a policy in a setting) that have recorded rewirings, in the order of the run. */
    public static List<Treatment> known(ResultFolder folder) {
        return folder.rewirings().stream()
                .map(RewiringRow::treatment)
                .distinct()
                .toList();
    }

    /**
     * Returns one paragraph for each rewiring of a peer between two virtual times, and a closing summary.
     *
     * @param treatment one of {@link #known}
     * @param peer id of the peer, from 0 to n-1
     * @throws IllegalArgumentException if there is no such peer
     */
    public static List<String> of(
            ResultFolder folder, Treatment treatment, int peer, double fromSeconds, double toSeconds) {
        if (peer < 0 || peer >= treatment.peers()) {
            throw new RefusalException("there is no peer " + peer + "; the peers are 0 to " + (treatment.peers() - 1));
        }
        List<RewiringRow> log = folder.rewirings().stream()
                .filter(row -> row.treatment().equals(treatment))
                .toList();
        int seed = log.isEmpty() ? 0 : log.get(0).seed();
        List<PeerPlace> network = folder.places().stream()
                .filter(place -> place.peers() == treatment.peers() && place.seed() == seed)
                .filter(place -> place.point().equals(treatment.point()))
                .toList();
        String group = network.stream()
                .filter(place -> place.peer() == peer)
                .map(PeerPlace::group)
                .findFirst()
                .orElse("");
        Map<Integer, String> places = network.stream()
                .filter(place -> !place.name().isEmpty())
                .collect(Collectors.toMap(PeerPlace::peer, PeerPlace::name));
        return new PeerStory(treatment, peer, places, log, group).describe(fromSeconds, toSeconds);
    }

    private List<String> describe(double fromSeconds, double toSeconds) {
        List<String> story = new ArrayList<>();
        Map<Integer, List<Link>> links = new HashMap<>();
        Map<Integer, List<Link>> back = new HashMap<>();
        for (RewiringRow row : log) {
            boolean included = row.peer() == peer && row.timeSeconds() >= fromSeconds && row.timeSeconds() <= toSeconds;
            Map<Integer, List<Link>> before = included ? with(row.before(), links, back) : Map.of();
            links.put(row.peer(), row.after());
            back.put(row.peer(), row.back());
            if (included) {
                story.add(paragraph(row, before, with(row.after(), links, back)));
            }
        }
        story.add(closing(links, fromSeconds, toSeconds, story.size()));
        if (log.stream().anyMatch(row -> row.peer() == peer && !row.isMeasured())) {
            story.add("For the peer's costs in all epochs, run the scenario with --set game.exact-up-to="
                    + treatment.peers() + ".");
        }
        return story;
    }

    /** Returns the links of all peers, with {@code own} as the links of the traced peer. */
    private Map<Integer, List<Link>> with(
            List<Link> own, Map<Integer, List<Link>> links, Map<Integer, List<Link>> back) {
        Map<Integer, List<Link>> all = new HashMap<>(links);
        all.put(peer, own);
        return Link.atBothEnds(all, back);
    }

    /**
     * Describes one rewiring.
     *
     * @param linksBefore links of all peers before the change, with two-way links listed at both ends
     * @param linksAfter links of all peers after the change
     */
    private String paragraph(
            RewiringRow row, Map<Integer, List<Link>> linksBefore, Map<Integer, List<Link>> linksAfter) {
        StringBuilder text = new StringBuilder();
        text.append(
                row.epoch() == 0
                        ? "At the start"
                        : "Epoch " + row.epoch() + ", by " + DurationText.exact(row.timeSeconds()));
        text.append(": peer ").append(name(peer));
        if (row.before().isEmpty()) {
            text.append(" had no links");
        } else {
            text.append(" held ").append(list(row.before()));
            text.append(row.isMeasured() ? " and had " + costText(row, true) : "");
        }
        text.append(". ").append(cause(row)).append(' ').append(change(row));
        if (!row.isMeasured()) {
            return text.toString();
        }
        if (row.epoch() > 0 || !row.after().isEmpty()) {
            text.append(row.cause().equals("observed") ? " It then had " : " That gave it ")
                    .append(costText(row, false))
                    .append(improvementText(row))
                    .append('.');
        }
        OwnPaths before = OwnPaths.of(treatment, peer, linksBefore);
        OwnPaths after = OwnPaths.of(treatment, peer, linksAfter);
        if (before.agrees(row.costBefore(), row.unreachableBefore())
                && after.agrees(row.costAfter(), row.unreachableAfter())) {
            text.append(after.shares(this::name)).append(after.gains(before, this::name, unit));
        }
        return text.toString();
    }

    private String cause(RewiringRow row) {
        return switch (row.cause()) {
            case "start" -> "It was given its first links at random.";
            case "choice" ->
                "On its turn, "
                        + (group.isEmpty() ? treatment.policy() : "the policy of its group, " + group + ",")
                        + " chose.";
            case "ring" ->
                "The chosen links were checked for connectivity, and the donated ring"
                        + " changed; this was not the peer's choice.";
            case "limit" -> "A neighbour had more links than its limit and closed one; this was not the peer's choice.";
            default -> "Between two observations its links changed, by decisions, joins or losses.";
        };
    }

    private String change(RewiringRow row) {
        List<Link> dropped = without(row.before(), row.after());
        List<Link> added = without(row.after(), row.before());
        if (dropped.isEmpty() && added.isEmpty()) {
            return "It kept its links; which of them are donated changed.";
        }
        return "It " + (dropped.isEmpty() ? "" : "dropped " + list(dropped))
                + (dropped.isEmpty() || added.isEmpty() ? "" : " and ")
                + (added.isEmpty() ? "" : "linked to " + list(added))
                + ".";
    }

    private static List<Link> without(List<Link> links, List<Link> others) {
        return links.stream()
                .filter(link -> others.stream().noneMatch(other -> other.neighbour() == link.neighbour()))
                .toList();
    }

    private String costText(RewiringRow row, boolean before) {
        double cost = before ? row.costBefore() : row.costAfter();
        int lost = before ? row.unreachableBefore() : row.unreachableAfter();
        if (Double.isNaN(cost)) {
            return "no cost to compare";
        }
        return "a cost of " + digits(cost) + unit
                + (lost == 0 ? "" : " with " + lost + (lost == 1 ? " peer" : " peers") + " out of reach");
    }

    private String improvementText(RewiringRow row) {
        double change = (row.costAfter() - row.costBefore()) / row.costBefore();
        if (row.before().isEmpty() || Double.isNaN(change) || Double.isInfinite(change)) {
            return "";
        }
        if (change == 0) {
            return ", as good as before";
        }
        boolean better = change > 0 == treatment.widerIsBetter();
        return ", " + NumberText.fixed(Math.abs(change) * 100, Math.abs(change) < 0.001 ? 4 : 1) + " % "
                + (better ? "better" : "worse");
    }

    private String closing(Map<Integer, List<Link>> links, double fromSeconds, double toSeconds, int included) {
        String until = Double.isInfinite(toSeconds) ? " to the end" : " to " + DurationText.exact(toSeconds);
        String span = (fromSeconds <= 0 ? "from the start" : "from " + DurationText.exact(fromSeconds)) + until;
        String count = included == 0
                ? "Peer " + name(peer) + " changed nothing "
                : included + (included == 1 ? " change " : " changes ");
        List<Link> last = links.getOrDefault(peer, List.of());
        return count + span + ". At the end of the run it holds " + (last.isEmpty() ? "no links" : list(last)) + ".";
    }

    private String name(int id) {
        String place = places.get(id);
        return place == null ? Integer.toString(id) : id + " (" + place + ")";
    }

    private String list(List<Link> links) {
        return links.stream()
                .map(link -> name(link.neighbour())
                        + (link.donated() ? ", donated" : "")
                        + (Double.isNaN(link.cost()) ? "" : " at " + digits(link.cost()) + unit))
                .collect(Collectors.joining("; "));
    }

    static String digits(double value) {
        return NumberText.fixed(value, Math.abs(value) >= 100 ? 1 : Math.abs(value) >= 1 ? 2 : 4);
    }
}
