package egoist.node.pubsub;

import egoist.node.address.AdminClientNames;
import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Revocation;
import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.forwarding.DirectLinks;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.SourceNames;
import egoist.node.topic.Connectivity;
import egoist.node.transport.MessageLinks;
import egoist.node.transport.member.KnownNode;
import egoist.node.view.Member;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the publish-subscribe code of a real node its information about the overlay, such as which members are alive,
 * which topics they want, and which members were removed. It implements {@link TopicContext} from the node's membership
 * list and connections. Thread-safe.
 */
final class NodeTopicContext implements TopicContext {
    /** The bits that a record's {@code retaining_run} has unless it is 0. Members send no request to a source without them. */
    private static final long ANSWERS = 3L << 61;

    /** The bit that changes the run of a node which leaves with unconfirmed durable messages. */
    private static final long UNFINISHED = 1L << 60;

    /** The time in which the news of a removal spreads, and the next poll finds it. */
    private static final long NEWS_MILLIS = 3000;

    private final MessageLinks links;
    private final SourceNames names;
    private final Supplier<List<Member>> members;
    private final Supplier<DirectLinks> direct;
    private final Supplier<Connectivity> connectivity;
    private volatile long incarnation;

    NodeTopicContext(
            MessageLinks links,
            SourceNames names,
            Supplier<List<Member>> members,
            Supplier<DirectLinks> direct,
            Supplier<Connectivity> connectivity) {
        this.connectivity = connectivity;
        this.direct = direct;
        this.links = links;
        this.names = names;
        this.members = members;
    }

    @Override
    public GlobalId self() {
        return links.self();
    }

    @Override
    public DirectLinks direct() {
        return direct.get();
    }

    /** Until the node can sign, local subscribers may get a lower incarnation than the members will. */
    @Override
    public long incarnation() {
        return incarnation != 0 || links.knowsIncarnation() ? finalIncarnation() : links.incarnation();
    }

    synchronized long finalIncarnation() {
        if (incarnation == 0) {
            incarnation = links.incarnation();
            links.clock().evidence().beganMessages();
        }
        return incarnation;
    }

    @Override
    public long announce() {
        long run = links.clock().startMicros() | ANSWERS;
        links.announceRetained(run);
        return run;
    }

    /**
     * Tells the members that they may lack the end of this node's log. The news travels in this node's record, so
     * queued messages cannot delay it.
     */
    void announceUnfinished() {
        links.announceRetained(links.retainingRun(self()) | UNFINISHED);
    }

    @Override
    public Map<GlobalId, Standing> members() {
        Map<GlobalId, Standing> standings = new HashMap<>();
        for (Member member : members.get()) {
            GlobalId id = GlobalId.parse(member.id());
            if (!member.self() && links.admits(id)) {
                long run = links.retainingRun(id);
                standings.put(id, new Standing(run, (run & ANSWERS) != 0, member.state() == Member.State.ALIVE));
            }
        }
        return standings;
    }

    @Override
    public Map<GlobalId, Acceptance> interests() {
        Map<GlobalId, Acceptance> interests = new HashMap<>();
        for (GlobalId id : links.others()) {
            KnownNode member = links.record(id);
            MemberProfile profile = member == null ? null : member.messageProfile();
            if (member != null && profile != null && isMember(id)) {
                interests.put(id, new Acceptance(profile.interest(), member.acceptedSources()));
            }
        }
        return interests;
    }

    /** Returns whether this node has the record of another member, running or not. */
    boolean knowsMembers() {
        return links.others().stream().anyMatch(this::isMember);
    }

    private boolean isMember(GlobalId id) {
        return links.admits(id) && !AdminClientNames.includes(links.claimedName(id));
    }

    @Override
    public long recordMicros(GlobalId id) {
        return links.issuedMicros(id);
    }

    @Override
    public boolean listens(GlobalId id) {
        MemberProfile profile = links.profile(id);
        return links.retainingRun(id) != 0
                || (profile != null && !profile.interest().equals(Interest.NONE));
    }

    @Override
    public boolean answersDirectly(GlobalId id) {
        return links.retainingRun(id) != 0
                && !id.equals(self())
                && (!links.isUnproven(id) || direct().connection(id) != 0);
    }

    @Override
    public boolean hasLeft(GlobalId id) {
        String text = id.toString();
        return members.get().stream()
                .anyMatch(member ->
                        member.state() == Member.State.LEFT && member.id().equals(text));
    }

    @Override
    public Map<GlobalId, Removal> removals() {
        Map<GlobalId, Removal> removals = new HashMap<>();
        List<Member> listed = members.get();
        Set<String> running = listed.stream()
                .filter(member ->
                        member.state() == Member.State.ALIVE && !member.name().isEmpty())
                .map(member -> NameMatching.key(member.name()))
                .collect(Collectors.toSet());
        listed.stream()
                .filter(member ->
                        member.state() != Member.State.ALIVE && running.contains(NameMatching.key(member.name())))
                .forEach(member -> removals.put(GlobalId.parse(member.id()), new Removal(member.name())));
        for (Revocation revocation : links.revocations()) {
            Removal removal = removalOf(revocation, links.clock().wallMillis());
            revocation.ids().forEach(id -> removals.put(id, removal));
        }
        removals.remove(self());
        return removals;
    }

    @Override
    public Map<GlobalId, Term> expiries() {
        return links.expired().stream()
                .collect(Collectors.toMap(
                        one -> one.id(),
                        one -> new Term(
                                one.name(),
                                one.certificate().getNotBefore().toInstant().toEpochMilli(),
                                one.end().toEpochMilli())));
    }

    /** The news of a removal may be late. An authority whose clock differs from this node's can only lengthen the result. */
    static Removal removalOf(Revocation revocation, long nowMillis) {
        Duration admitted = revocation.admitted();
        long lateMillis = Math.max(0, nowMillis - revocation.issued().toEpochMilli());
        return admitted == null
                ? new Removal(revocation.name())
                : new Removal(revocation.name(), admitted.toMillis() + lateMillis + NEWS_MILLIS);
    }

    @Override
    public boolean isCutOff() {
        return connectivity.get() != Connectivity.CONNECTED;
    }

    @Override
    public boolean isHidden(GlobalId id) {
        String text = id.toString();
        return members.get().stream()
                .anyMatch(member -> member.hidden() && member.id().equals(text));
    }

    @Override
    public String claimedName(GlobalId member) {
        return links.claimedName(member);
    }

    @Override
    public @Nullable Admission admission(GlobalId id) {
        Instant until = links.admittedUntil(id);
        if (until == null) {
            return links.refusedName(id).map(Admission::ended).orElse(null);
        }
        long untilMillis = until.equals(Instant.MAX) ? Long.MAX_VALUE : until.toEpochMilli();
        return new Admission(links.claimedName(id), untilMillis, links.retainingRun(id));
    }

    @Override
    public boolean isRemoved(GlobalId id) {
        return links.isRemoved(id);
    }

    @Override
    public boolean admits(Audience audience, Origin source) {
        String name = source.member().equals(self()) || links.admits(source.member()) ? "" : source.name();
        return names.admitsSource(
                audience, source.member(), name.isEmpty() ? links.claimedName(source.member()) : name);
    }

    @Override
    public String verifiedName(GlobalId member) {
        return names.sourceName(member, links.claimedName(member));
    }

    @Override
    public long stampMillis() {
        return links.membersMillis();
    }

    @Override
    public void warn(String reason, String text) {
        links.warn("", reason, text);
    }
}
