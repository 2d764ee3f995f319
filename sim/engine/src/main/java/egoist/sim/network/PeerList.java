package egoist.sim.network;

import egoist.sim.input.NumberMeaning;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Interprets a list of simulated peers in a scenario file, such as the peers that should crash. Each item is a host
 * name, a number, or a range of numbers such as {@code 0-9}.
 *
 * <p>The simulator can place its peers on the hosts of a data set of network measurements, so a number can mean either
 * a host or a peer. The user can write {@code node 3} for the peers on host 3, or {@code peer 3} for the peer with id
 * 3. For a number without either word, {@link PeerResolver} decides.
 */
public final class PeerList {
    private static final Pattern RANGE =
            Pattern.compile("(?i)(?:(node|peer)s? +)?([0-9]{1,9})(?: *(?:-|\\.\\.) *([0-9]{1,9}))?");

    /** One entry, with a range written out. */
    private record Entry(String text, List<String> names, NumberMeaning numbers) {}

    private final PeerResolver resolver;
    private final List<Entry> entries = new ArrayList<>();
    /** The names and numbers of the entries that do not say what they stand for. */
    private final List<String> plain = new ArrayList<>();

    private final NumberMeaning meaning;

    public PeerList(List<String> listed, PeerResolver resolver) {
        this.resolver = resolver;
        for (String text : listed) {
            Entry entry = entry(text);
            entries.add(entry);
            if (entry.numbers == NumberMeaning.AUTO) {
                plain.addAll(entry.names);
            }
        }
        this.meaning = resolver.meaning(plain, false);
    }

    private Entry entry(String text) {
        Matcher range = RANGE.matcher(text.strip());
        if (!range.matches() || resolver.isName(text)) {
            return new Entry(text, List.of(text), NumberMeaning.AUTO);
        }
        int first = Integer.parseInt(range.group(2));
        int last = range.group(3) == null ? first : Integer.parseInt(range.group(3));
        // Limit the size of a range. One number more than there are nodes or peers is enough to report it as invalid.
        int longest = Math.max(resolver.count(), resolver.nodes().places().size()) + 1;
        String word = String.valueOf(range.group(1)).toLowerCase(Locale.ROOT);
        return new Entry(
                text,
                IntStream.rangeClosed(first, last)
                        .limit(longest)
                        .mapToObj(Integer::toString)
                        .toList(),
                word.equals("node")
                        ? NumberMeaning.NODES
                        : word.equals("peer") ? NumberMeaning.PEERS : NumberMeaning.AUTO);
    }

    private NumberMeaning numbers(Entry entry) {
        return entry.numbers == NumberMeaning.AUTO ? meaning : entry.numbers;
    }

    /** Returns the ids of the listed peers. An entry that does not exist adds none. */
    public BitSet ids() {
        BitSet ids = new BitSet();
        entries.forEach(entry -> entry.names.forEach(
                name -> IntStream.of(resolver.peers(name, numbers(entry))).forEach(ids::set)));
        return ids;
    }

    /** Returns the entries that name a node or peer which does not exist. */
    public List<String> unknown() {
        return entries.stream()
                .filter(entry -> entry.names.isEmpty()
                        || !entry.names.stream().allMatch(name -> resolver.exists(name, numbers(entry))))
                .map(Entry::text)
                .toList();
    }

    /** Returns the listed nodes on which no peer is placed. */
    public List<String> vacant() {
        return entries.stream()
                .flatMap(entry -> entry.names.stream()
                        .filter(name -> numbers(entry) == NumberMeaning.NODES || PeerResolver.number(name) < 0))
                .filter(name -> resolver.exists(name, NumberMeaning.NODES)
                        && resolver.peers(name, NumberMeaning.NODES).length == 0)
                .toList();
    }

    /** Says what the numbers were taken for if they are ambiguous, and how to choose. */
    public Optional<String> ambiguity() {
        return resolver.ambiguity(plain, meaning).map(text -> text + "; write 'nodes 0-9' or 'peers 0-9' to choose");
    }
}
