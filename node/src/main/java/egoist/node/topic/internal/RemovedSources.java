package egoist.node.topic.internal;

import egoist.node.identity.GlobalId;
import egoist.node.internal.NameMatching;
import egoist.node.stream.rule.Audience;
import egoist.node.topic.TopicGap;
import egoist.node.topic.internal.Surroundings.Removal;
import egoist.node.topic.internal.Surroundings.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reports one gap for each member that was removed or replaced, because nobody else has its log. There is none if this node was
 * in step with the member until it left in order, or until it was removed without ever having had a log. The messages of a running
 * source may be stuck unnoticed, and a member that has failed may have gone on publishing, even for the first time. A member that
 * this node has never met, such as an unused invitation, has a gap only if it may have run during one of this node's {@link Outages}.
 * Guarded by {@link Deliveries}.
 */
final class RemovedSources {
    /** The news of a removal may have been held up by an outage that ends this close to it. Both take a while to spread. */
    private static final long NEAR_MILLIS = 30_000;

    private final Recovery recovery;
    private final Surroundings surroundings;
    private final Outages outages;
    private final Map<GlobalId, Seen> seen = new HashMap<>();

    /** The members that are no longer listed, although this node may lack messages of theirs. */
    private final Set<GlobalId> unaccounted = new HashSet<>();

    private final List<Doubt> doubts = new ArrayList<>();

    /** A removal that has had no gap, but needs one if any of some failed members returns in time. */
    private record Doubt(Origin origin, Set<GlobalId> failed, long untilMillis) {}

    /** A member at the last poll. */
    private static final class Seen {
        private String name = "";
        private Standing standing = new Standing(0, false, false);

        /** Whether it has ended while this node had all of its messages. */
        private boolean complete;
    }

    RemovedSources(Recovery recovery, Surroundings surroundings) {
        this.recovery = recovery;
        this.surroundings = surroundings;
        this.outages = new Outages(recovery.clock, surroundings);
    }

    /** Notes that this node may lack a message of a member. */
    void missed(GlobalId id) {
        Seen member = seen.get(id);
        if (member != null) {
            member.complete = false;
        }
    }

    /** Notes that a member's removal has cut off some of its messages. The last poll may have found it complete. */
    void abandoned(GlobalId id) {
        seen.remove(id);
        unaccounted.add(id);
        recovery.runs.sawRemoved(id, false);
    }

    /** Returns whether no more messages of an absent member are to be expected. */
    boolean owesNothing(GlobalId id) {
        Seen member = seen.get(id);
        return (member != null && member.complete) || recovery.runs.isSeenRemoved(id);
    }

    /** Must be called once a second, before {@link Positions} learns which members are absent. */
    void poll(Map<GlobalId, Standing> members) {
        Map<GlobalId, Removal> removals = surroundings.removals();
        members.keySet().forEach(id -> seen.computeIfAbsent(id, key -> new Seen()));
        boolean anyFailed = false;
        for (Map.Entry<GlobalId, Seen> member : seen.entrySet()) {
            anyFailed |= follow(
                    member.getKey(),
                    member.getValue(),
                    members.getOrDefault(member.getKey(), new Standing(0, false, false)));
        }
        if (anyFailed && members.values().stream().noneMatch(Standing::alive)) {
            seen.keySet().forEach(this::missed); // this node is cut off, and would not see a member return
        }
        settleDoubts(outages.poll(members));
        Set<GlobalId> known = new HashSet<>(seen.keySet());
        known.addAll(unaccounted);
        known.addAll(recovery.positions.logging());
        known.stream()
                .filter(id ->
                        !members.containsKey(id) && !recovery.runs.isSeenRemoved(id) && !id.equals(surroundings.self()))
                .filter(surroundings::isRemoved)
                .forEach(id -> removals.putIfAbsent(id, new Removal(seen.getOrDefault(id, new Seen()).name)));
        removals.forEach((id, removal) -> {
            if (!recovery.runs.isSeenRemoved(id)) {
                report(id, removal, known.contains(id));
                recovery.runs.sawRemoved(id, true);
            }
        });
        seen.forEach((id, member) -> {
            if (!members.containsKey(id) && !member.complete) {
                unaccounted.add(id);
            }
        });
        unaccounted.removeIf(id -> members.containsKey(id) || recovery.runs.isSeenRemoved(id));
        seen.keySet().retainAll(members.keySet());
    }

    private void settleDoubts(Set<GlobalId> returned) {
        Set<GlobalId> failed = outages.failed();
        doubts.removeIf(doubt -> {
            boolean wasApart = !Collections.disjoint(doubt.failed, returned);
            if (wasApart) {
                addGap(doubt.origin);
            }
            return wasApart
                    || Collections.disjoint(doubt.failed, failed)
                    || recovery.clock.millis() > doubt.untilMillis;
        });
    }

    /** Takes a member's standing, and returns whether it has just failed. */
    private boolean follow(GlobalId id, Seen member, Standing now) {
        Standing before = member.standing;
        member.standing = now;
        if (now.alive()) {
            member.name = surroundings.claimedName(id);
            member.complete = false;
            recovery.runs.sawRemoved(id, false);
        } else if (before.alive()) {
            boolean left = surroundings.hasLeft(id);
            boolean orderly = left || surroundings.isRemoved(id);
            boolean finished = left ? now.run() == before.run() || before.run() == 0 : !recovery.positions.logs(id);
            boolean followed = recovery.positions.follows(id) || !(before.answers() || now.answers());
            member.complete = orderly && finished && followed && !recovery.positions.isBehind(id);
            if (!orderly) {
                outages.failed(id);
            }
            return !orderly;
        } else if (now.run() != 0 && now.run() != before.run()) {
            member.complete = false; // it has run again meanwhile
        }
        return false;
    }

    /** @param known whether this node has met the member */
    private void report(GlobalId id, Removal removal, boolean known) {
        Origin origin = new Origin(id, id.toString(), removal.name().isEmpty() ? id.toString() : removal.name(), 0);
        long now = recovery.clock.millis();
        // A member that has left in order may have returned, and its new record is refused once the removal is known.
        long doubtedSince = Math.max(
                recovery.sinceMillis(new SourceRun(origin, surroundings)),
                recovery.clock.olderThan(known ? NEAR_MILLIS : removal.maxAgeMillis()));
        if ((known && !owesNothing(id)) || outages.latestMillis() >= doubtedSince) {
            addGap(origin);
        } else {
            doubts.add(new Doubt(origin, outages.failed(), known ? now + NEAR_MILLIS : Long.MAX_VALUE));
        }
    }

    private void addGap(Origin origin) {
        SourceRun source = new SourceRun(origin, surroundings);
        // The name may refer to its next holder already.
        Predicate<Audience> hasSource = audience -> source.isIn(audience)
                || audience.admits(word -> NameMatching.key(word).equals(NameMatching.key(origin.name())));
        recovery.subscriptions.addGap(
                origin, TopicGap.UNKNOWN, filter -> recovery.intake.rules().accepts(filter, hasSource));
    }
}
