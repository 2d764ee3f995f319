package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.forwarding.DirectLinks;
import egoist.node.pubsub.message.Boot;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.MessageCounters;
import egoist.node.pubsub.store.Store;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@link TopicState} of a node, without threads or a network. The member with the id 1 is called n1. */
class Machine implements TopicContext, Store.Host, DirectLinks {
    GlobalId id;
    final Map<GlobalId, Standing> members = new HashMap<>();
    final Map<GlobalId, Acceptance> interests = new HashMap<>();
    final Map<GlobalId, String> names = new HashMap<>();
    final Set<GlobalId> removed = new HashSet<>();

    /** When the authority had invited those of them that it has revoked. */
    final Map<GlobalId, Long> invitedNanos = new HashMap<>();

    final Map<GlobalId, Term> expiries = new HashMap<>();

    TopicState state;

    /** The true time. */
    long nanos;

    /** The time that the monotonic clock has missed. */
    long sleptNanos;

    /** Whether the system reports its boot and its uptime. */
    boolean linux = true;

    private int boots;
    private long bootNanos;

    /** The machine's clock when {@link #nanos} is 0. */
    long wallMillis = 1_800_000_000_000L;

    long endedMillis;
    long incarnation;
    long run;
    boolean diskFails;

    /** Whether not even a file's present space can be overwritten. */
    boolean readOnly;

    boolean diskStalls;

    /** Whether the disk still fails when the next run begins. */
    boolean startsFull;

    boolean roomForPage = true;
    int changes;
    String problem = "";
    String overlay = "home";
    final List<String> warnings = new ArrayList<>();

    Machine(int number) {
        this.id = new GlobalId(0, number);
    }

    /** Begins a run. As on a node, its time is later than that of the previous one, whatever the clock says. */
    void start(Path directory, StoreLimits limits, long memory, String rules) {
        long startMillis = Math.max(endedMillis + 1, stampMillis());
        incarnation = startMillis * 1000;
        run = 0;
        Boot boot = linux ? new Boot(id.low() + "/" + boots, () -> (nanos - bootNanos) / 1_000_000) : Boot.UNKNOWN;
        diskFails = startsFull;
        readOnly = false;
        diskStalls = false;
        problem = "";
        state = new TopicState(
                new TopicState.Limits(memory, memory, MessageSettings.DEFAULT.retention(), 1 << 30, 16, limits),
                this,
                new MessageClock(startMillis, this::stampMillis, () -> nanos - sleptNanos, boot),
                new Store(directory, limits.bytes() > 0, id + " in " + overlay, this),
                new MessageCounters());
        state.load();
        state.wills.poll();
        runStore(); // on a node, the store's thread may be faster than the first rules
        state.deliveries.follow(TopicRules.parse(rules));
    }

    /** Ends the run, and loses all that is not committed. */
    void crash() {
        endedMillis = state.clock.steadyMillis();
        diskFails = true;
        readOnly = true;
        state.store.close();
    }

    /** Lets the next run begin in another boot. */
    void switchOff() {
        boots++;
        bootNanos = nanos;
    }

    void runStore() {
        while (stepStore()) {}
    }

    /** Does the work that waits for the disk, and returns whether there was any. */
    boolean stepStore() {
        return !diskStalls && state.store.runPending();
    }

    SubscriptionFeed subscribe(String... filters) {
        return subscribe(CatchUp.RETAINED, filters);
    }

    SubscriptionFeed subscribe(CatchUp catchUp, String... filters) {
        return state.deliveries.subscribe(List.of(filters), catchUp, true);
    }

    /** Reads all items. A star marks a retained message. */
    static String read(SubscriptionFeed feed) {
        List<String> items = new ArrayList<>();
        for (Delivery item = feed.next(); item != null; item = feed.next()) {
            items.add(text(item));
        }
        return String.join(", ", items);
    }

    static String text(Delivery item) {
        TopicGap gap = item.gap();
        return item.topic()
                + (gap != null
                        ? " " + gap.reason() + " " + gap.missed()
                        : "=" + item.payload().toStringUtf8().strip()
                                + (item.storedFor().isEmpty() ? "" : "*"));
    }

    @Override
    public GlobalId self() {
        return id;
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    @Override
    public DirectLinks direct() {
        return this;
    }

    /** A lone machine has no connections, so its parcels are lost. */
    @Override
    public void sendAsk(GlobalId member, ByteString parcel) {}

    @Override
    public void sendPage(GlobalId member, ByteString parcel) {
        sendAsk(member, parcel);
    }

    @Override
    public boolean hasRoomForPage() {
        return roomForPage;
    }

    @Override
    public long connection(GlobalId member) {
        return 0;
    }

    @Override
    public long announce() {
        run = incarnation;
        return run;
    }

    @Override
    public Map<GlobalId, Standing> members() {
        return members;
    }

    @Override
    public Map<GlobalId, Acceptance> interests() {
        return interests;
    }

    @Override
    public long recordMicros(GlobalId member) {
        return 0;
    }

    @Override
    public boolean listens(GlobalId member) {
        return false;
    }

    @Override
    public boolean answersDirectly(GlobalId member) {
        return false;
    }

    @Override
    public boolean isCutOff() {
        return false;
    }

    @Override
    public boolean isHidden(GlobalId member) {
        return false;
    }

    @Override
    public boolean hasLeft(GlobalId member) {
        return false;
    }

    @Override
    public Map<GlobalId, Removal> removals() {
        Map<GlobalId, Removal> removals = new HashMap<>();
        invitedNanos.forEach(
                (member, at) -> removals.put(member, new Removal(claimedName(member), (nanos - at) / 1_000_000)));
        return removals;
    }

    @Override
    public Map<GlobalId, Term> expiries() {
        return expiries;
    }

    @Override
    public String claimedName(GlobalId member) {
        return verifiedName(member);
    }

    @Override
    public Admission admission(GlobalId member) {
        return new Admission(claimedName(member), Long.MAX_VALUE, 0);
    }

    @Override
    public boolean isRemoved(GlobalId member) {
        return removed.contains(member);
    }

    @Override
    public boolean admits(Audience audience, Origin source) {
        return audience.admits(verifiedName(source.member())::equals);
    }

    @Override
    public String verifiedName(GlobalId member) {
        return names.getOrDefault(member, "n" + member.low());
    }

    @Override
    public long stampMillis() {
        return wallMillis + nanos / 1_000_000;
    }

    @Override
    public void warn(String reason, String text) {
        warnings.add(text);
    }

    @Override
    public void notice(String text) {
        warnings.add(text);
    }

    @Override
    public void wake() {}

    @Override
    public void problem(String text) {
        problem = text;
    }

    @Override
    public boolean syncs() {
        return false;
    }

    @Override
    public void changed() {
        changes++;
    }

    @Override
    public void beforeMarking() throws IOException {
        if (readOnly) {
            throw new IOException("Read-only file system");
        }
    }

    @Override
    public void beforeCommit() throws IOException {
        if (diskFails) {
            throw new IOException("No space left on device");
        }
    }
}
