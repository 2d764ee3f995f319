package egoist.node.pubsub.forwarding;

import egoist.io.Sha256;
import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.protocol.forwarding.dissemination.Interest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a member's record says about the published messages that the member accepts: a summary of their topics, and for
 * each pattern of that summary, a Bloom filter of the publishers. A publisher can thus tell which of its durable messages
 * it must keep for a member, even for one that is switched off. Both parts may include too much, but never too little.
 *
 * @param sources a Bloom filter of names and ids for each pattern. It is empty if any publisher may be accepted
 */
public record Acceptance(Interest interest, List<Long> sources) {
    public static final Acceptance NONE = new Acceptance(Interest.NONE, List.of());

    private static final long EVERYBODY = -1;
    private static final int HASHES = 4;

    public Acceptance {
        sources = sources.size() == interest.patterns().size() ? List.copyOf(sources) : List.of();
    }

    /** Returns what a member with some rules announces. The interest must cover their filters. */
    public static Acceptance of(Interest interest, TopicRules rules) {
        List<Long> sources = interest.patterns().stream()
                .map(pattern -> rules.sources().entrySet().stream()
                        .filter(rule -> new Interest(List.of(pattern)).wants(rule.getKey()))
                        .mapToLong(rule -> bits(rule.getValue()))
                        .reduce(0, (one, other) -> one | other))
                .toList();
        return new Acceptance(interest, sources.stream().allMatch(bits -> bits == EVERYBODY) ? List.of() : sources);
    }

    private static long bits(Audience audience) {
        long bits = audience.everybody() ? EVERYBODY : 0;
        for (String word : audience.members()) {
            bits |= bits(word);
        }
        return bits;
    }

    /** All abbreviations of an id share its first digits. A name that looks like an id is treated as one. */
    private static long bits(String word) {
        String key = NameMatching.key(word);
        String stem = NameMatching.looksLikeId(key) ? key.substring(0, NameMatching.MIN_DIGITS) : key;
        byte[] hash = Sha256.digest().digest(stem.getBytes(StandardCharsets.UTF_8));
        long bits = 0;
        for (int i = 0; i < HASHES; i++) {
            bits |= 1L << Math.floorMod(hash[i], Long.SIZE);
        }
        return bits;
    }

    /** Returns the topics that the member may accept from a publisher. An empty name stands for any. */
    public Interest from(GlobalId id, String name) {
        if (sources.isEmpty() || name.isEmpty()) {
            return interest;
        }
        long byName = bits(name);
        long byId = bits(id.toString());
        return new Interest(IntStream.range(0, sources.size())
                .filter(i -> (sources.get(i) & byName) == byName || (sources.get(i) & byId) == byId)
                .mapToObj(interest.patterns()::get)
                .toList());
    }
}
