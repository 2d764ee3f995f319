package egoist.protocol.members;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.Leaving;
import egoist.protocol.message.ListMessage.Comparison;
import egoist.protocol.message.ListMessage.Offer;
import egoist.protocol.message.ListMessage.Request;
import egoist.protocol.message.ListMessage.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Keeps the {@link MemberList} equal to those of the neighbours. A member announces itself when it starts, when it is
 * suspected and when it leaves. Whoever learns a new entry offers it to its neighbours, which request it if they lack it.
 * Neighbours also compare digests of their lists, which repairs whatever was missed.
 */
final class ListExchange {
    /** An epoch is the time of the start, above this many random bits. */
    private static final int EPOCH_RANDOM_BITS = 10;

    private static final int TICKS_PER_COMPARISON = 30;
    private static final int MEMBERS_PER_PART = 8;
    static final int FEW_ENTRIES = 8;
    private static final int[] NONE = {};

    private final MemberContext self;
    private final MemberList list;
    private final Downloads downloads;
    private final Rumours news;
    private long epoch;
    private long sequence;
    private Leaving leaving = Leaving.NO;
    private boolean repeatDue;
    private long repeatedMicros;
    private boolean catchingUp;
    private int ticks;

    ListExchange(MemberContext self, MemberList list) {
        this.self = self;
        this.list = list;
        this.downloads = new Downloads(self, list);
        this.news = new Rumours(self, list, Offer::new);
        this.epoch = (self.now() << EPOCH_RANDOM_BITS) + 1 + self.random.nextInt((1 << EPOCH_RANDOM_BITS) - 1);
        this.repeatedMicros = self.now();
        this.ticks = self.random.nextInt(TICKS_PER_COMPARISON);
    }

    Leaving leaving() {
        return leaving;
    }

    /** Announces that this peer stays, or is about to leave or restart. */
    void announce(Leaving intent) {
        leaving = intent;
        publish(new Announcement(self.id, epoch, sequence++, false, NONE, NONE, new boolean[0]).with(intent));
    }

    void depart() {
        publish(Announcement.departure(self.id, epoch, sequence++));
    }

    /** The neighbours get the entry unasked, because this peer may be gone before they could ask. */
    private void publish(Announcement own) {
        self.counters.originated++;
        list.put(own);
        Arrays.stream(self.neighbours).forEach(neighbour -> self.send(neighbour, own));
    }

    /** Shows all members that this peer is alive, as soon as the pause after its last refutation is over. */
    void repeatAnnouncement() {
        repeatDue = self.now() - repeatedMicros < self.refutationPauseMicros(sequence - 1);
        if (!repeatDue) {
            repeatedMicros = self.now();
            announce(leaving);
        }
    }

    void take(int from, Announcement... entries) {
        // The neighbours have long known what a newcomer downloads. A comparison at the end shows if they do not.
        boolean bulk = downloads.isBulk(from);
        for (Announcement entry : entries) {
            boolean relays = !bulk || list.entry(entry.origin()) != null;
            if (entry.origin() == self.id) {
                outdo(entry);
            } else if (list.put(entry) && relays) {
                self.counters.forwarded++;
                news.add(entry, from);
            }
        }
        news.flushIfQuiet();
    }

    /** Replaces the entry of an earlier run of this node, whose clock was ahead. */
    private void outdo(Announcement earlier) {
        if (earlier.isNewerThan(epoch, sequence - 1)) {
            epoch = earlier.epoch() + 1;
            repeatAnnouncement();
        }
    }

    /** Tells the neighbours that a member is alive after all. */
    void spreadReturn(Announcement entry) {
        news.add(entry, self.id);
    }

    /** Tells a member of an entry that is newer than the one that it has. */
    void correct(int member, List<Announcement> newer) {
        news.send(member, newer.stream().map(list::version).toList());
    }

    /** @param disputed receives the members that have failed for this peer, but not for the sender */
    void onOffer(int from, Offer offer, IntConsumer disputed) {
        List<Announcement> newer = new ArrayList<>();
        for (Version version : offer.versions()) {
            int member = list.find(version.key());
            Announcement entry = list.entry(member);
            int order = MemberList.compare(version, entry);
            if (entry == null || order > 0) {
                downloads.want(from, version);
            } else if (list.hasFailed(member)) {
                disputed.accept(member);
            } else if (order < 0) {
                newer.add(entry);
            } else {
                list.confirm(member);
                news.heard(member, from);
            }
        }
        correct(from, newer);
        downloads.ask(from);
    }

    void onRequest(int from, Request request) {
        Announcement[] entries = Arrays.stream(request.keys())
                .mapToObj(key -> list.entry(list.find(key)))
                .filter(Objects::nonNull)
                .toArray(Announcement[]::new);
        // A node sends each member's record ahead of a batch. Who lacks only a later entry has that record already.
        if (entries.length <= FEW_ENTRIES) {
            Arrays.stream(entries).filter(entry -> entry.sequence() > 0).forEach(entry -> self.send(from, entry));
            entries = Arrays.stream(entries)
                    .filter(entry -> entry.sequence() == 0)
                    .toArray(Announcement[]::new);
        }
        if (entries.length > 0) {
            self.send(from, new DatabaseSync(entries, true));
        }
    }

    /** While some members are unconfirmed, it sends the digests of an empty list, so that all entries are offered. */
    void compareWith(int member) {
        boolean doubts = list.unconfirmed().findAny().isPresent();
        self.send(member, doubts ? new Comparison(new int[2], true) : new Comparison(list.digests(1), false));
    }

    /**
     * Answers a digest of the whole list with those of its parts, and these with the entries of the parts that differ.
     *
     * @param suspected the members to leave out. A newcomer has missed their suspicion, and would pass them on to the next
     */
    void onComparison(int from, Comparison theirs, IntPredicate suspected) {
        int parts = theirs.digests().length;
        int[] own = list.digests(parts);
        if (Arrays.equals(own, theirs.digests())) {
            return;
        }
        if (parts == 1) {
            int wanted = Integer.highestOneBit(Math.max(2, list.living() / MEMBERS_PER_PART));
            self.send(from, new Comparison(list.digests(Math.min(Comparison.MAX_PARTS, wanted)), false));
            return;
        }
        List<Version> differing = list.alive()
                .filter(member -> own[list.part(member, parts)] != theirs.digests()[list.part(member, parts)])
                .filter(suspected.negate())
                .filter(list::isConfirmed) // the others may have forgotten that it has failed
                .mapToObj(member -> list.version(Objects.requireNonNull(list.entry(member))))
                .toList();
        news.send(from, differing);
        if (!theirs.last()) {
            self.send(from, new Comparison(own, true));
        }
    }

    void tick() {
        if (repeatDue) {
            repeatAnnouncement();
        }
        news.flush();
        downloads.tick();
        boolean wasCatchingUp = catchingUp;
        catchingUp = downloads.isCatchingUp();
        if (wasCatchingUp && !catchingUp) {
            Arrays.stream(self.neighbours).forEach(this::compareWith);
        } else if (++ticks % TICKS_PER_COMPARISON == 0 && self.neighbours.length > 0 && !catchingUp) {
            compareWith(self.neighbours[self.random.nextInt(self.neighbours.length)]);
        }
    }
}
