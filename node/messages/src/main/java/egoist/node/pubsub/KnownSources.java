package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.TopicContext.Admission;
import egoist.node.pubsub.TopicContext.Standing;
import egoist.node.pubsub.TopicContext.Term;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Contents;
import egoist.node.stream.rule.Audience;
import egoist.node.wire.DurableWire.SavedSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Remembers, across restarts, every publishing node from which this node may still have to fetch <em>durable</em>
 * messages. Such messages are kept on their publisher's disk, so this node must report them as lost if the publisher is
 * gone for good. The overlay's membership list is not enough for this purpose: it forgets absent members, and at
 * startup it drops the members whose certificates have expired. Callers must hold the lock of {@link Deliveries}.
 *
 * <p>This class also saves the expiry time of each publisher's certificate, so that it notices a certificate that
 * expired while this node was stopped. While this node's own certificate appears invalid too, the saved times are
 * ignored, because this node's clock may be wrong.
 */
final class KnownSources {
    private static final String KEY = "sources/";

    /** After a start, or the news of its expiry, a member gets this long to show a certificate that was renewed meanwhile. */
    private static final int STARTING_SECONDS = 30;

    /** How long the end of a certificate is kept, which shows whether a later one needs a gap of its own. */
    private static final long RENEWAL_MILLIS = Duration.ofDays(30).toMillis();

    private final RunHistory runs;
    private final MessageClock clock;
    private final TopicContext context;
    private final BiConsumer<String, ByteString> facts;
    private final Map<GlobalId, SavedSource> sources = new HashMap<>();

    /** The {@link #admittedSeconds} at which other members have told of each expiry. */
    private final Map<GlobalId, Long> toldSeconds = new HashMap<>();

    private long admittedSeconds;

    /** @param facts takes what the store must remember */
    KnownSources(RunHistory runs, MessageClock clock, TopicContext context, BiConsumer<String, ByteString> facts) {
        this.runs = runs;
        this.clock = clock;
        this.context = context;
        this.facts = facts;
    }

    /** Must follow {@link RunHistory#load}, because a store may know a member only from its runs or its position. */
    void load(Contents contents) {
        contents.factsOfMembers(KEY, SavedSource.parser(), SavedSource.getDefaultInstance())
                .forEach(sources::putIfAbsent);
        Set<GlobalId> unsaved = new HashSet<>(runs.members());
        contents.positions.forEach((id, position) -> {
            if (position.isKnown()) {
                unsaved.add(id);
            }
        });
        unsaved.removeIf(runs::isSeenRemoved);
        unsaved.removeAll(sources.keySet());
        unsaved.remove(context.self());
        unsaved.forEach(id -> ended(id, false));
    }

    Set<GlobalId> ids() {
        return sources.keySet();
    }

    SavedSource get(GlobalId id) {
        return sources.getOrDefault(id, SavedSource.getDefaultInstance());
    }

    void change(GlobalId id, Consumer<SavedSource.Builder> change) {
        SavedSource.Builder builder = sources.containsKey(id)
                ? get(id).toBuilder()
                : SavedSource.newBuilder().setEndedRun(0);
        change.accept(builder);
        SavedSource next = builder.build();
        if (!next.equals(sources.put(id, next))) {
            facts.accept(KEY + id, next.toByteString());
        }
    }

    /** Notes that a member has gone, and whether this node has all of its messages. */
    void ended(GlobalId id, boolean complete) {
        Admission admission = context.admission(id);
        change(id, source -> {
            source.setCompleteMillis(complete ? clock.stamp() : 0).setEndedRun(0);
            if (admission != null) {
                source.setName(admission.name()).setEndedRun(admission.run());
            }
        });
    }

    /** Notes that this node may lack a message of a member. */
    void missed(GlobalId id) {
        if (get(id).getCompleteMillis() != 0) {
            change(id, SavedSource.Builder::clearCompleteMillis);
        }
    }

    /** Notes that an absent member has durable messages for this node, even if no log of it is known. */
    void holdsMessages(GlobalId id) {
        change(id, source -> source.clearCompleteMillis().setRanUnseen(true));
    }

    /** Notes the end of a certificate that this node has not seen in use. */
    void told(GlobalId id, Term term) {
        toldSeconds.put(id, admittedSeconds);
        change(
                id,
                source -> source.setName(term.name())
                        .setAdmittedUntilMillis(term.untilMillis())
                        .clearCompleteMillis());
    }

    /**
     * Must be called once a second, after {@link #ended}.
     *
     * @param hasEarlierSessions whether any session wants the messages from before this run
     */
    void poll(Map<GlobalId, Standing> members, boolean hasEarlierSessions) {
        // If this node's own certificate is invalid too, its clock may be the cause.
        Admission own = context.admission(context.self());
        admittedSeconds = own != null && own.isValid() ? admittedSeconds + 1 : 0;
        toldSeconds
                .values()
                .removeIf(seconds -> seconds > admittedSeconds || admittedSeconds - seconds > STARTING_SECONDS);
        Set<GlobalId> ids = new HashSet<>(members.keySet());
        ids.addAll(sources.keySet());
        for (GlobalId id : ids) {
            change(id, source -> {
                readRecord(id, source);
                if (members.getOrDefault(id, Standing.ABSENT).alive()) {
                    source.clearEndedRun().clearCompleteMillis().clearRanUnseen();
                } else if (!source.hasEndedRun()) {
                    // Waiting for it to appear after a start would hide its messages meanwhile.
                    Admission admission = context.admission(id);
                    source.setEndedRun(admission == null ? 0 : admission.run())
                            .setRanUnseen(source.getRanUnseen() || hasEarlierSessions);
                }
            });
        }
    }

    /**
     * Forgets the members that nothing waits for and whose records are gone, so that guests do not pile up. The fact
     * that a member was removed is kept, because hearing of it again would cause another gap. The position in its log
     * is kept too, so that no message is delivered twice.
     *
     * @param remembered tests whether other members may still tell of a member
     */
    void forgetSettled(Positions positions, Predicate<GlobalId> remembered) {
        for (GlobalId id : List.copyOf(sources.keySet())) {
            SavedSource source = get(id);
            boolean removed = runs.isSeenRemoved(id);
            boolean mayExpire =
                    source.getAdmittedUntilMillis() != 0 && source.getAdmittedUntilMillis() != Long.MAX_VALUE;
            boolean awaited = mayExpire
                    || source.getBehindMillis() != 0
                    || positions.of(id).isKnown();
            boolean renewable = mayExpire && clock.wallMillis() - source.getAdmittedUntilMillis() < RENEWAL_MILLIS;
            if ((removed ? !renewable : !awaited)
                    && hasWaitedFor(id)
                    && context.admission(id) == null
                    && !remembered.test(id)) {
                sources.remove(id);
                facts.accept(KEY + id, ByteString.EMPTY);
                if (!removed) {
                    runs.forget(id);
                }
            }
        }
    }

    private void readRecord(GlobalId id, SavedSource.Builder source) {
        Admission admission = context.admission(id);
        long untilMillis = source.getAdmittedUntilMillis();
        if (admission == null) {
            return;
        }
        if (untilMillis != 0 && admission.untilMillis() > untilMillis) {
            runs.sawRemoved(id, false); // it was renewed, so its next expiry needs a gap of its own
        }
        if (admission.run() != 0 && admission.run() != source.getEndedRun()) {
            source.clearEndedRun().clearCompleteMillis(); // it has run again meanwhile
        }
        source.setName(admission.name());
        // A refused record does not say when it ended, which tells the news of this expiry from that of a later one.
        if (admission.isValid() || untilMillis == 0 || untilMillis >= clock.wallMillis()) {
            source.setAdmittedUntilMillis(admission.untilMillis());
        }
    }

    /** Returns whether a member has had the time to show that it is running. */
    boolean hasWaitedFor(GlobalId id) {
        return admittedSeconds > STARTING_SECONDS && !toldSeconds.containsKey(id);
    }

    /** Returns whether the last certificate that this node knows of a member has ended. */
    boolean seemsExpired(GlobalId id) {
        Admission admission = context.admission(id);
        long untilMillis = get(id).getAdmittedUntilMillis();
        return admission == null ? untilMillis != 0 && untilMillis < clock.wallMillis() : !admission.isValid();
    }

    /** Returns whether a member is no longer admitted, even if that has happened while this node was stopped. */
    boolean isRemoved(GlobalId id) {
        return (hasWaitedFor(id) && seemsExpired(id)) || context.isRemoved(id);
    }

    /**
     * Returns whether an audience may mean a member, whose name may be unknown. Unlike {@link TopicContext#admits}, this never
     * assigns a free name to the member.
     */
    boolean mayBeIn(Audience audience, GlobalId id) {
        String name = get(id).getName();
        return audience.admits(
                word -> name.isEmpty() || NameMatching.same(word, name) || NameMatching.isPrefix(word, id.toString()));
    }
}
