package egoist.node.http;

import egoist.node.address.AdminClientNames;
import egoist.node.identity.Deployment;
import egoist.node.monitor.OverlaySnapshot;
import egoist.node.monitor.SnapshotCache;
import egoist.node.view.Member;
import egoist.node.view.NodeView;
import egoist.node.view.Rollout;
import egoist.node.wire.DeploymentState;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the JSON document {@code /v1/deployment} of a node's HTTP API, which shows the progress of {@code egoist node
 * deploy}. That command tells all members to switch to a given neighbour selection policy. The document lists whether
 * each member has switched, and gives the current mean cost of the overlay's paths.
 */
final class DeploymentPage {
    private DeploymentPage() {}

    static ObjectNode of(NodeView view) {
        Rollout rollout = view.rollout();
        Deployment latest = rollout.latest();
        ObjectNode document = Documents.document().put("number", latest == null ? 0 : latest.number());
        String metric = view.status().metric();
        document.put("metric", metric).put("unit", Units.of(metric)).put("view", Documents.viewOf(view));
        OverlaySnapshot overlay = new SnapshotCache(view).now();
        int[] present = present(overlay);
        cost(document, view, overlay);
        Map<String, Member> running = view.members().stream()
                .filter(member -> IntStream.of(present).anyMatch(at -> at == overlay.position(member.id())))
                .collect(Collectors.toMap(Member::id, member -> member, (one, other) -> one));
        Set<String> left = view.members().stream()
                .filter(member -> member.state() == Member.State.LEFT || isDraining(overlay, member))
                .map(Member::id)
                .collect(Collectors.toSet());
        ArrayNode members = document.putArray("members");
        rollout.members().stream()
                .filter(one -> !AdminClientNames.includes(one.name()))
                .sorted(Comparator.comparing(Rollout.Member::name))
                .forEach(one -> {
                    Member member = running.get(one.id());
                    ObjectNode item = members.addObject()
                            .put("id", one.id())
                            .put("name", one.name())
                            .put("alive", member != null)
                            .put("hidden", member != null && member.hidden())
                            .put("left", left.contains(one.id()));
                    state(item, one.state());
                    LinkSettingsDocuments.member(item, one.links());
                });
        return document;
    }

    /**
     * Returns the indexes of the running members. It omits a member that has announced a restart, which stays in the
     * snapshot for a while although it may be off.
     */
    private static int[] present(OverlaySnapshot overlay) {
        return IntStream.range(0, overlay.vertices().size())
                .filter(at -> isRunning(overlay.vertices().get(at)))
                .toArray();
    }

    /** Returns the ids of the members among which {@link #cost} takes its mean. */
    static Set<String> running(OverlaySnapshot overlay) {
        return IntStream.of(present(overlay))
                .mapToObj(at -> overlay.vertices().get(at).id())
                .collect(Collectors.toSet());
    }

    private static boolean isDraining(OverlaySnapshot overlay, Member member) {
        int at = overlay.position(member.id());
        return at >= 0 && overlay.vertices().get(at).draining();
    }

    private static boolean isRunning(OverlaySnapshot.Vertex member) {
        return member.alive() && !member.draining() && !AdminClientNames.includes(member.name());
    }

    private static void state(ObjectNode member, @Nullable DeploymentState state) {
        member.put("supported", state != null);
        if (state != null) {
            member.put("number", state.getNumber())
                    .put(
                            "stage",
                            switch (state.getStage()) {
                                case WAITING -> "waiting";
                                case SWITCHED -> "switched";
                                case OWN_SETTINGS -> "own-settings";
                                case FAILED, UNRECOGNIZED -> "failed";
                            });
        }
    }

    /**
     * How many running members have switched to a deployment.
     *
     * @param waiting those that are still to switch; the rest keep their own settings, or cannot run it
     */
    record Progress(int running, int switched, int waiting) {}

    static Progress progress(Rollout rollout, long number, OverlaySnapshot overlay) {
        Map<String, DeploymentState.Stage> stages = new HashMap<>();
        for (Rollout.Member member : rollout.members()) {
            DeploymentState state = member.state();
            if (state != null && state.getNumber() == number) {
                stages.put(member.id(), state.getStage());
            }
        }
        List<DeploymentState.Stage> running = IntStream.of(present(overlay))
                .mapToObj(at -> stages.getOrDefault(overlay.vertices().get(at).id(), DeploymentState.Stage.WAITING))
                .toList();
        return new Progress(
                running.size(),
                Collections.frequency(running, DeploymentState.Stage.SWITCHED),
                Collections.frequency(running, DeploymentState.Stage.WAITING));
    }

    /** Adds the mean cost of the paths between all running members, and the number of pairs without a path. */
    static void cost(ObjectNode document, NodeView view, OverlaySnapshot overlay) {
        if (!view.knowsAllLinks()
                || !LinkSettingsDocuments.withOtherMetric(view).isEmpty()) {
            return;
        }
        int[] members = present(overlay);
        LongSummaryStatistics costs = new LongSummaryStatistics();
        for (int from : members) {
            OverlaySnapshot.Path[] paths = overlay.paths(from);
            for (int to : members) {
                if (to != from && !overlay.unreachable(paths[to].cost())) {
                    costs.accept(paths[to].cost());
                }
            }
        }
        document.put("missingPaths", members.length * (members.length - 1L) - costs.getCount());
        if (costs.getCount() > 0) {
            document.put("meanCost", Math.round(costs.getAverage()));
        }
    }
}
