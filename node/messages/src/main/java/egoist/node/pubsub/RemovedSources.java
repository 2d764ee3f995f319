package egoist.node.pubsub;

import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Removal;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.TopicContext.Term;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.stream.rule.Audience;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.SavedSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns this node's subscribers of possibly missed messages when a publishing node is gone for good. That is the case
 * if the publisher was removed from the overlay, if a new node has taken its name, or if its certificate has expired.
 * Only the publisher stores its messages for later retrieval, so any that this node has not yet fetched are lost.
 *
 * <p>The warning is given once for each departure, and is omitted if this node knows that it has missed nothing.
 * Callers must hold the lock of {@link Deliveries}.
 */
final class RemovedSources {
    /** The news of a removal may have been held up by an outage that ends this close to it. Both take a while to spread. */
    private static final long NEAR_MILLIS = 30_000;

    private final Recovery recovery;
    private final TopicContext context;
    private final Outages outages;
    private final KnownSources known;

    /** The members that were listed at the last poll. */
    private final Map<GlobalId, Standing> listed = new HashMap<>();

    private final List<UnreportedRemoval> unreported = new ArrayList<>();

    /**
     * A removal for which no gap was reported. It needs one if any of the {@code failed} members returns before
     * {@code untilMillis}.
     */
    private record UnreportedRemoval(Origin origin, Set<GlobalId> failed, long untilMillis) {}

    RemovedSources(Recovery recovery, TopicContext context) {
        this.recovery = recovery;
        this.context = context;
        this.known = recovery.known;
        this.outages = new Outages(recovery.clock, context);
    }

    /** Notes that a member's removal has cut off some of its messages. The last poll may have found it complete. */
    void abandoned(GlobalId id) {
        listed.remove(id);
        known.ended(id, false);
        recovery.runs.sawRemoved(id, false);
    }

    /** Returns whether this node has had all messages of an absent member, and would have noticed its return. */
    private boolean owesNothing(GlobalId id) {
        long completeMillis = known.get(id).getCompleteMillis();
        long watchedSince = listed.containsKey(id) ? recovery.clock.earlier(Long.MAX_VALUE) : outages.latestMillis();
        return completeMillis > watchedSince;
    }

    /**
     * Must be called once a second, before {@link Positions} learns which members are absent.
     *
     * @param hasEarlierSessions whether any session wants the messages from before this run
     */
    void poll(Map<GlobalId, Standing> members, boolean hasEarlierSessions) {
        Map<GlobalId, Removal> removals = context.removals();
        members.keySet().forEach(id -> listed.putIfAbsent(id, Standing.ABSENT));
        boolean anyFailed = false;
        for (Map.Entry<GlobalId, Standing> member : listed.entrySet()) {
            Standing now = members.getOrDefault(member.getKey(), Standing.ABSENT);
            anyFailed |= follow(member.getKey(), member.setValue(now), now);
        }
        if (anyFailed && members.values().stream().noneMatch(Standing::alive)) {
            listed.keySet().forEach(known::missed); // this node is cut off, and would not see a member return
        }
        known.poll(members, hasEarlierSessions);
        settleUnreported(outages.poll(members));
        Map<GlobalId, Term> expiries = context.expiries();
        expiries.forEach(this::expired);
        Set<String> runningNames = runningNames(members);
        known.ids().stream()
                .filter(id -> !members.containsKey(id) && !recovery.runs.isSeenRemoved(id))
                .filter(id -> known.isRemoved(id) || (known.hasWaitedFor(id) && isGivenUp(id, runningNames)))
                .forEach(
                        id -> removals.putIfAbsent(id, new Removal(known.get(id).getName())));
        removals.forEach((id, removal) -> {
            if (!recovery.runs.isSeenRemoved(id)) {
                report(id, removal, known.ids().contains(id));
                recovery.runs.sawRemoved(id, true);
            }
        });
        listed.keySet().retainAll(members.keySet());
        known.forgetSettled(recovery.positions, id -> members.containsKey(id) || expiries.containsKey(id));
    }

    /** Takes the news of an expiry. If the member may have published unnoticed, it is awaited like one that this node has met. */
    private void expired(GlobalId id, Term term) {
        long knownMillis = known.get(id).getAdmittedUntilMillis();
        boolean settled = recovery.runs.isSeenRemoved(id);
        if (term.untilMillis() <= knownMillis || (settled && knownMillis <= TopicContext.Admission.LONG_AGO)) {
            return;
        }
        boolean awaited = known.ids().contains(id) && !settled;
        known.told(id, term);
        Origin origin = new Origin(id, id.toString(), term.name(), 0);
        MessageClock clock = recovery.clock;
        long sinceMillis = recovery.sinceMillis(audiencesOf(origin));
        boolean wanted = clock.wallMillis() - term.untilMillis()
                <= clock.age(sinceMillis).mostMillis();
        boolean unwatched = outages.latestMillis()
                >= Math.max(sinceMillis, clock.olderThan(clock.wallMillis() - term.fromMillis()));
        recovery.runs.sawRemoved(id, !awaited && !(wanted && unwatched));
        if (!awaited && wanted && !unwatched) {
            unreported.add(new UnreportedRemoval(origin, outages.failed(), Long.MAX_VALUE));
        }
    }

    private Set<String> runningNames(Map<GlobalId, Standing> members) {
        return Stream.concat(
                        Stream.of(context.self()),
                        members.entrySet().stream()
                                .filter(member -> member.getValue().alive())
                                .map(Map.Entry::getKey))
                .map(context::claimedName)
                .filter(name -> !name.isEmpty())
                .map(NameMatching::key)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a member that is no longer listed has been replaced, or is awaited although its record is gone. The latter
     * bounds the sources in the status by the size of the table of members.
     */
    private boolean isGivenUp(GlobalId id, Set<String> runningNames) {
        SavedSource source = known.get(id);
        boolean forgotten = source.getAdmittedUntilMillis() != 0 && context.admission(id) == null;
        return runningNames.contains(NameMatching.key(source.getName()))
                || (forgotten && source.getBehindMillis() != 0);
    }

    private void settleUnreported(Set<GlobalId> returned) {
        Set<GlobalId> failed = outages.failed();
        unreported.removeIf(removal -> {
            boolean wasApart = !Collections.disjoint(removal.failed, returned);
            if (wasApart) {
                addGap(removal.origin);
            }
            return wasApart
                    || Collections.disjoint(removal.failed, failed)
                    || recovery.clock.millis() > removal.untilMillis;
        });
    }

    /**
     * Takes a member's standing, and returns whether it has just failed.
     *
     * <p>If the member has stopped, this method records whether this node has all its messages. That is certain if this
     * node was up to date until the member shut down cleanly. It is also certain if this node was up to date, and the
     * member was removed while running but never had a log. A member with a log that was removed while running may have
     * had messages stuck in transit. A member that seemed to have failed may have gone on publishing.
     */
    private boolean follow(GlobalId id, Standing before, Standing now) {
        if (now.alive()) {
            recovery.runs.sawRemoved(id, false);
        } else if (before.alive()) {
            boolean left = context.hasLeft(id);
            boolean orderly = left || context.isRemoved(id);
            boolean finished = left ? now.run() == before.run() || before.run() == 0 : !recovery.positions.logs(id);
            boolean followed = recovery.positions.follows(id) || !(before.answers() || now.answers());
            known.ended(id, orderly && finished && followed && !recovery.positions.isBehind(id));
            if (!orderly) {
                outages.failed(id);
            }
            return !orderly;
        }
        return false;
    }

    /**
     * Warns of a removed member if messages may be lost. A member that this node has never met, such as one whose
     * invitation was never used, causes a warning only if it may have run during one of this node's {@link Outages}.
     *
     * @param met whether this node has met the member
     */
    private void report(GlobalId id, Removal removal, boolean met) {
        if (recovery.isAdminClient(id)) {
            return;
        }
        Origin origin = new Origin(id, id.toString(), removal.name().isEmpty() ? id.toString() : removal.name(), 0);
        long now = recovery.clock.millis();
        // A member that has left in order may have returned, and its new record is refused once the removal is known.
        long doubtedSince = Math.max(
                recovery.sinceMillis(audiencesOf(origin)),
                recovery.clock.olderThan(met ? NEAR_MILLIS : removal.maxAgeMillis()));
        if ((met && !owesNothing(id)) || outages.latestMillis() >= doubtedSince) {
            addGap(origin);
        } else {
            unreported.add(new UnreportedRemoval(origin, outages.failed(), met ? now + NEAR_MILLIS : Long.MAX_VALUE));
        }
    }

    /** The name may refer to its next holder already, or to nobody if this node has never met the member. */
    private Predicate<Audience> audiencesOf(Origin origin) {
        SourceRun source = new SourceRun(origin, context);
        return audience -> source.isIn(audience)
                || audience.admits(word -> NameMatching.key(word).equals(NameMatching.key(origin.name())));
    }

    private void addGap(Origin origin) {
        Predicate<Audience> hasSource = audiencesOf(origin);
        recovery.subscriptions.addGap(
                origin, TopicGap.UNKNOWN, filter -> recovery.intake.rules().accepts(filter, hasSource));
    }
}
