package egoist.node.transport.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.identity.Signing;
import egoist.node.transport.link.LinkConnection;
import egoist.node.transport.link.LinkContext;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import egoist.node.view.NodeEvent;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Announcement.Signed;
import egoist.protocol.message.Limits;
import egoist.protocol.message.Signatures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates the link-state announcements that this node receives, so that a neighbour cannot forge another node's list
 * of links. Cheap checks come first, then the signature of the announcing node, and then the check that the
 * announcement is new. Copies of an announcement that has already been verified are recognised by their bytes, and are
 * not verified again.
 */
public final class AnnouncementGate {
    /** The purpose string that separates announcement signatures from other signatures. */
    public static final String PURPOSE = "announce";

    private static final int MAX_DELAY_MICROS = 10_000_000;
    /**
     * The number of random low bits in an announcement's epoch, the number that identifies one run of the announcing
     * node. The higher bits are that node's start time in microseconds.
     */
    private static final int EPOCH_RANDOM_BITS = 10;

    private static final long DAY_MICROS = 86_400_000_000L;
    private static final int MAX_OWN = 64;
    private static final long QUARANTINE_NANOS = 300_000_000_000L;

    private final LinkContext context;
    private final boolean costsAreDelays;
    private final ArrivalRate arrivals;
    private final ForeignCosts foreignCosts;
    private final Map<GlobalId, Announcement> newest = new ConcurrentHashMap<>();
    private final Map<GlobalId, Long> quarantine = new ConcurrentHashMap<>();
    /** The last verified announcement of each origin, kept because copies arrive over several links at once. */
    private final Map<GlobalId, Signed> verified = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final ArrayDeque<byte[]> ownPayloads = new ArrayDeque<>();

    public AnnouncementGate(LinkContext context) {
        this.context = context;
        this.foreignCosts = new ForeignCosts(context.settings().peer().metric(), context.directory());
        this.costsAreDelays = context.settings().peer().metric().equals("delay");
        this.arrivals = new ArrivalRate(context.settings().peer().config().announcing(), context.clock());
    }

    /** The reason for rejecting an announcement, as a counter key, and the penalty points for the sender. */
    record Fault(String reason, int points) {}

    /**
     * Verifies the signatures of one neighbour's announcements while its frames are decoded. Collects the origins
     * whose records are unknown, so that the frame can be held until they arrive.
     */
    final class Check implements Signatures {
        private final LinkConnection from;
        private final List<GlobalId> unknown = new ArrayList<>();
        private final List<GlobalId> tooOften = new ArrayList<>();
        private @Nullable Fault fault;

        private Check(LinkConnection from) {
            this.from = from;
        }

        /** Clears the results of the previous frame. */
        void reset() {
            unknown.clear();
            tooOften.clear();
            fault = null;
        }

        /** Returns the origins in this frame whose records are unknown. */
        List<GlobalId> unknown() {
            return unknown;
        }

        /**
         * Returns whether the origin's announcement in this frame was skipped because the origin exceeds its rate
         * limit.
         */
        boolean tooOften(GlobalId origin) {
            return tooOften.contains(origin);
        }

        /** Returns the reason why signature verification failed, or null if it did not. */
        @Nullable
        Fault fault() {
            return fault;
        }

        @Override
        public byte[] sign(byte[] payload) {
            throw new IllegalStateException("only the peer's own thread signs");
        }

        @Override
        public boolean good(byte[] origin, byte[] payload, byte[] signature) {
            GlobalId id = GlobalId.of(origin);
            Announcement known = newest.get(id);
            Signed before = known == null ? null : known.signed();
            if (before != null && Arrays.equals(before.payload(), payload)) {
                return true;
            }
            boolean own = id.equals(context.directory().self().id());
            if (own && isOwn(payload)) {
                return true;
            }
            KnownNode node = context.directory().record(id);
            if (node == null) {
                unknown.add(id);
                return true;
            }
            if (!arrivals.mayCome(id)) {
                tooOften.add(id);
                return true;
            }
            Signed given = new Signed(payload, signature);
            fault = verifiedOnce(id, given, () -> verify(node, given));
            return fault == null;
        }

        private @Nullable Fault verify(KnownNode node, Signed given) {
            if (!from.mayVerify()) {
                return new Fault("verification-rate", 5);
            }
            String overlay = context.settings().overlay();
            return Signing.verify(node.publicKey(), PURPOSE, overlay, given.payload(), given.signature())
                    ? null
                    : new Fault("announcement-signature", 50);
        }
    }

    /**
     * Verifies an announcement only once when several threads receive copies: the others wait and reuse a successful
     * result.
     */
    private @Nullable Fault verifiedOnce(GlobalId origin, Signed given, Supplier<@Nullable Fault> verification) {
        Fault[] found = new Fault[1];
        verified.compute(origin, (id, last) -> {
            boolean same = last != null
                    && Arrays.equals(last.payload(), given.payload())
                    && Arrays.equals(last.signature(), given.signature());
            found[0] = same ? null : verification.get();
            return found[0] == null ? given : last;
        });
        return found[0];
    }

    /** Creates the signature verifier for one connection. */
    Check check(LinkConnection from) {
        return new Check(from);
    }

    /** Returns the signer that the codec uses for this node's own announcements. */
    Signatures signer() {
        return new Signatures() {
            @Override
            public byte[] sign(byte[] payload) {
                remember(payload);
                return context.settings()
                        .credentials()
                        .identity()
                        .sign(PURPOSE, context.settings().overlay(), payload);
            }

            @Override
            public boolean good(byte[] origin, byte[] payload, byte[] signature) {
                return false;
            }
        };
    }

    private synchronized void remember(byte[] payload) {
        if (ownPayloads.isEmpty()) { // the first announcement has fixed the epoch
            context.clock().evidence().used(context.clock().micros());
        } else if (ownPayloads.size() >= MAX_OWN) {
            ownPayloads.removeFirst();
        }
        ownPayloads.addLast(payload);
    }

    private synchronized boolean isOwn(byte[] payload) {
        for (byte[] own : ownPayloads) {
            if (Arrays.equals(own, payload)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Validates an announcement whose signature has been verified. Returns the announcement to deliver to the peer
     * (the stored instance for a duplicate), or null if it is rejected.
     */
    @Nullable
    Announcement judge(LinkConnection from, Announcement received) {
        Announcement announcement = foreignCosts.removeFrom(received);
        GlobalId origin = context.directory().global(announcement.origin());
        Announcement known = newest.get(origin);
        if (known != null && same(known, announcement)) {
            if (payloadsDiffer(known, announcement)) {
                equivocated(origin, known);
                return null;
            }
            return known;
        }
        if (known != null && !announcement.isNewerThan(known)) {
            return announcement; // the announcement is stale, so the peer will count it but not apply it
        }
        String violation = violation(announcement);
        if (violation != null) {
            refuse(from, new Fault(violation, 20));
            return null;
        }
        Long until = quarantine.get(origin);
        if (until != null && until - context.clock().nanos() > 0) {
            context.refuse(
                    origin.toString(),
                    "announcement-quarantined",
                    "signed two different announcements with the same sequence number");
            return null;
        }
        if (announcement.origin() == Directory.SELF) {
            Signed bytes = announcement.signed();
            if (bytes == null || !isOwn(bytes.payload())) {
                selfConflict(announcement);
            }
            return announcement;
        }
        Announcement held = newest.merge(origin, announcement, (old, fresh) -> fresh.isNewerThan(old) ? fresh : old);
        if (held == announcement) {
            arrivals.came(origin);
        }
        return announcement;
    }

    /**
     * Discards the state kept for an announcing node, because its local id (its number at this node) is being given to
     * another node.
     */
    public void forget(GlobalId origin) {
        newest.remove(origin);
        quarantine.remove(origin);
        verified.remove(origin);
        arrivals.forget(origin);
    }

    private static boolean same(Announcement known, Announcement other) {
        return known.epoch() == other.epoch() && known.sequence() == other.sequence();
    }

    private static boolean payloadsDiffer(Announcement known, Announcement other) {
        Signed one = known.signed();
        Signed two = other.signed();
        return one != null && two != null && !Arrays.equals(one.payload(), two.payload());
    }

    private void equivocated(GlobalId origin, Announcement known) {
        quarantine.put(origin, context.clock().nanos() + QUARANTINE_NANOS);
        context.counters().rejected("equivocation");
        context.reporter()
                .happened(new NodeEvent(
                        NodeEvent.Kind.WARNING,
                        origin.toString(),
                        "equivocation",
                        "signed two announcements with the number " + known.epoch() + ":" + known.sequence()));
    }

    /**
     * Returns the name of the error counter for the first invalid field in the announcement, or null if the
     * announcement is valid.
     */
    private @Nullable String violation(Announcement announcement) {
        if (announcement.epoch() <= 0
                || announcement.epoch() >>> EPOCH_RANDOM_BITS > context.clock().latestMicros() + DAY_MICROS) {
            return "announcement-epoch";
        }
        if (announcement.sequence() < 0 || announcement.sequence() >= Limits.SEQUENCES) {
            return "announcement-sequence";
        }
        // The decoder has limited the number of links. It may exceed any k, because in-links are announced too if they
        // are used both ways.
        for (int i = 0; i < announcement.degree(); i++) {
            if (announcement.neighbour(i) == announcement.origin()) {
                return "announcement-self-link";
            }
            for (int j = 0; j < i; j++) {
                if (announcement.neighbour(j) == announcement.neighbour(i)) {
                    return "announcement-duplicate-link";
                }
            }
            if (costsAreDelays && (announcement.cost(i) <= 0 || announcement.cost(i) > MAX_DELAY_MICROS)) {
                return "announcement-cost";
            }
        }
        return null;
    }

    private void selfConflict(Announcement announcement) {
        if (announcement.epoch() >>> EPOCH_RANDOM_BITS >= context.clock().startMicros()) {
            context.counters().rejected("self-conflict");
            context.reporter()
                    .happened(new NodeEvent(
                            NodeEvent.Kind.WARNING,
                            context.directory().self().id().toString(),
                            "self-conflict",
                            "received an announcement signed with this node's key that this node did not create"));
        }
    }

    /** Counts a rejection and penalises the neighbour that sent it. */
    void refuse(LinkConnection from, Fault fault) {
        context.refuse(from.node().id().toString(), fault.reason(), "rejected a frame from this neighbour");
        if (context.penalties().penalise(from.node().id(), fault.points())) {
            from.close("penalty");
        }
    }
}
