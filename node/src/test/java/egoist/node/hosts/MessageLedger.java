package egoist.node.hosts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the durable messages of a {@link History} with what the members' sessions have got. Thread-safe. */
final class MessageLedger {
    private final History history;
    private final Set<Message> published = new HashSet<>();
    private final Map<Integer, Set<Message>> received = new HashMap<>();
    private final Set<Gap> gaps = new HashSet<>();
    private final Map<Integer, Long> subscribedMillis = new HashMap<>();
    private long removedMillis = Long.MAX_VALUE;

    /** A message has the time just before it was published as its text. */
    private record Message(int source, long millis) {}

    /** @param source empty if the gap names none */
    private record Gap(int member, String source, String reason, long millis) {}

    MessageLedger(History history) {
        this.history = history;
    }

    synchronized void published(int source, long millis) {
        published.add(new Message(source, millis));
    }

    /** Notes a time from which on a member has had its session. */
    synchronized void subscribed(int member, long millis) {
        subscribedMillis.merge(member, millis, Math::min);
    }

    /** Notes that a member has lost its session. */
    synchronized void reinstalled(int member) {
        subscribedMillis.remove(member);
    }

    /** Forgets the gaps of a source, and returns whether a remaining member had any. */
    synchronized boolean excuse(String source) {
        return gaps.removeIf(gap -> gap.member != history.removed && gap.source.equals(source));
    }

    /** Returns the pairs of the first members between which no message from after some time has passed. */
    synchronized List<String> silentPairs(int upTo, long sinceMillis) {
        List<String> silent = new ArrayList<>();
        for (int member : history.members().subList(0, upTo)) {
            for (int source : history.members().subList(0, upTo)) {
                if (received.getOrDefault(member, Set.of()).stream()
                        .noneMatch(message -> message.source == source && message.millis >= sinceMillis)) {
                    silent.add("message-" + source + "-" + member);
                }
            }
        }
        return silent;
    }

    synchronized void received(int member, int source, long millis) {
        received.computeIfAbsent(member, key -> new HashSet<>()).add(new Message(source, millis));
    }

    synchronized void gap(int member, String source, String reason, long millis) {
        gaps.add(new Gap(member, source, reason, millis));
    }

    synchronized void removed(long millis) {
        removedMillis = millis;
    }

    /** Returns, for each pair of members, the first message from before some time that has neither arrived nor a gap. */
    synchronized List<String> missing(long untilMillis) {
        List<String> missing = new ArrayList<>();
        for (int member : history.remaining()) {
            for (int source : history.members()) {
                long until = source == history.removed ? Math.min(untilMillis, removedMillis) : untilMillis;
                published.stream()
                        .filter(message -> message.source == source && message.millis < until)
                        .filter(message -> message.millis > subscribedMillis.getOrDefault(member, 0L))
                        .filter(message -> hasJoined(source) && !isAccountedFor(message, member))
                        .mapToLong(Message::millis)
                        .min()
                        .ifPresent(millis -> missing.add("durable-" + source + "-" + member + " of " + millis));
            }
        }
        return missing;
    }

    /**
     * Returns the sources of which a member lacks a message from before some time, and has no gap for it. A member cannot know of
     * a source from which it has never had a message.
     */
    synchronized Set<Integer> owingSources(int member, long untilMillis) {
        Set<Integer> met = received.getOrDefault(member, Set.of()).stream()
                .map(Message::source)
                .collect(Collectors.toSet());
        return published.stream()
                .filter(message -> message.millis > subscribedMillis.getOrDefault(member, Long.MAX_VALUE))
                .filter(message -> message.millis < untilMillis && met.contains(message.source))
                .filter(message -> message.source != history.removed || message.millis < removedMillis)
                .filter(message -> !isAccountedFor(message, member))
                .map(Message::source)
                .collect(Collectors.toSet());
    }

    /** No member can know of one that was removed before it had reached any. */
    private boolean hasJoined(int source) {
        return source != history.removed
                || history.remaining().stream()
                        .flatMap(member -> received.getOrDefault(member, Set.of()).stream())
                        .anyMatch(message -> message.source == source);
    }

    /** The gap that a restored member gets in place of all earlier messages has its own name. */
    private boolean isAccountedFor(Message message, int member) {
        List<String> sources = List.of("", "n" + message.source, "n" + member);
        return received.getOrDefault(member, Set.of()).contains(message)
                || gaps.stream()
                        .anyMatch(gap ->
                                gap.member == member && gap.millis >= message.millis && sources.contains(gap.source));
    }

    /** Returns the gaps of the remaining members that nothing in the history explains. */
    synchronized List<String> causeless() {
        return gaps.stream()
                .filter(gap -> gap.member != history.removed && !hasCause(gap))
                .map(Gap::toString)
                .toList();
    }

    /** Every history has an outage after the old invitation. Nothing else loses a durable message, or may have. */
    private boolean hasCause(Gap gap) {
        return gap.member == history.withLostData()
                || List.of("n" + history.withLostData(), "n" + history.removed, HistoryAuthority.OLD_INVITATION)
                        .contains(gap.source);
    }

    @Override
    public synchronized String toString() {
        return published.size() + " durable messages, " + gaps.size() + " gaps";
    }
}
