package egoist.sim.fault;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.network.PeerList;
import egoist.sim.network.PeerResolver;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The set of peers that an injected fault affects, parsed from the text in a scenario. The text is {@code all}, a list
 * of ids and ranges like {@code 3,7,20-29}, a percentage like {@code 10%}, or a count like {@code 5 peers}. A list may
 * also name nodes, regions and groups.
 *
 * <p>A percentage or a count selects peers pseudo-randomly. The selections are nested: {@code 20%} includes all peers
 * of {@code 10%}. To get an independent random selection, append a slash and a number that serves as a seed, as in
 * {@code 10%/2}.
 */
public final class PeerSet {
    private static final Pattern SHARE = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,6})?)%(?:/(\\d{1,9}))?");
    private static final Pattern COUNT = Pattern.compile("(?i)(\\d{1,9}) *peers?(?:/(\\d{1,9}))?");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    private static final int MAX_NAME_PARTS = 4;

    private final String text;
    private final BitSet ids = new BitSet();
    /** The selected fraction of all peers, from 0 to 1; 0 if the text lists ids. */
    private final double share;

    /** The number of peers that the text asks for; 0 unless it is a count. */
    private int count;

    private final long draw;

    /** Whether the text has names, which mean nothing until the set is {@linkplain #on placed}. */
    private boolean needsNetwork;

    private PeerSet(String text) {
        this.text = text;
        Matcher matcher = SHARE.matcher(text);
        if (text.equalsIgnoreCase("all")) {
            share = 1;
            draw = 0;
            return;
        }
        if (matcher.matches()) {
            share = Double.parseDouble(matcher.group(1)) / 100;
            draw = matcher.group(2) == null ? 0 : Long.parseLong(matcher.group(2));
            if (share > 1) {
                throw new RefusalException("'" + text + "' is more than 100%");
            }
            return;
        }
        share = 0;
        Matcher counted = COUNT.matcher(text);
        if (counted.matches()) {
            count = Integer.parseInt(counted.group(1));
            draw = counted.group(2) == null ? 0 : Long.parseLong(counted.group(2));
            return;
        }
        draw = 0;
        for (String part : text.split(",", -1)) {
            if (!part.isBlank()
                    && !part.contains("%")
                    && !RANGE.matcher(part.strip()).matches()) {
                needsNetwork = true;
            } else {
                addRange(part.strip());
            }
        }
    }

    private PeerSet(String text, IntStream peers) {
        this.text = text;
        this.share = 0;
        this.draw = 0;
        peers.forEach(ids::set);
    }

    private PeerSet(PeerSet written, long seed) {
        this.text = written.text;
        this.share = written.share;
        this.count = written.count;
        this.draw = SplitMix64.mix(seed + written.draw);
    }

    private void addRange(String part) {
        Matcher matcher = RANGE.matcher(part);
        if (!matcher.matches()) {
            throw new RefusalException(
                    "'" + text
                            + "' names no peers: write all, names, numbers and ranges like 3,7,20-29, a share like 10%, or a count like '5 peers'");
        }
        int first = Integer.parseInt(matcher.group(1));
        int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
        if (last < first) {
            throw new RefusalException("'" + part + "' is not a valid range: the smaller id must come first");
        }
        ids.set(first, last + 1);
    }

    /** Parses a set of peers that may also list the names of nodes, regions and groups. */
    static PeerSet withNames(String text) {
        return new PeerSet(text);
    }

    /** Returns the entries that the text lists, other than regions and groups; empty for {@code all} or a percentage. */
    List<String> entries(PeerResolver peers) {
        return parts(peers).stream()
                .filter(part -> peers.isName(part) || !PeerResolver.isRegion(part))
                .filter(part -> peers.group(part).isEmpty())
                .toList();
    }

    List<String> regions(PeerResolver peers) {
        return parts(peers).stream()
                .filter(part -> !peers.isName(part) && PeerResolver.isRegion(part))
                .map(PeerResolver::key)
                .toList();
    }

    private List<String> parts(PeerResolver peers) {
        if (!isListed()) {
            return List.of();
        }
        // The name of a node may contain commas, so the longest run of parts that is a name counts as one.
        List<String> pieces = List.of(text.split(",", -1));
        List<String> parts = new ArrayList<>();
        for (int from = 0; from < pieces.size(); ) {
            int to = Math.min(pieces.size(), from + MAX_NAME_PARTS);
            while (to > from + 1 && !peers.isName(String.join(",", pieces.subList(from, to)))) {
                to--;
            }
            parts.add(String.join(",", pieces.subList(from, to)).strip());
            from = to;
        }
        return parts;
    }

    boolean isListed() {
        return needsNetwork || !ids.isEmpty();
    }

    /** Returns the peers of one network that the text lists. */
    PeerSet on(PeerResolver peers) {
        if (!isListed()) {
            return this;
        }
        List<String> wanted = regions(peers);
        List<String> own = wanted.isEmpty() ? List.of() : peers.regions();
        BitSet listed = new PeerList(entries(peers), peers).ids();
        parts(peers).forEach(part -> peers.group(part).ifPresent(group -> listed.or(group.get())));
        return new PeerSet(
                text,
                IntStream.concat(
                        listed.stream(),
                        IntStream.range(0, own.size()).filter(peer -> wanted.contains(own.get(peer)))));
    }

    /**
     * Returns whether the set contains {@code peer}. The membership service has a negative id and is only in the set
     * {@code all}.
     */
    public boolean contains(int peer) {
        if (needsNetwork) {
            throw new IllegalStateException("the names in '" + text + "' need a network, but none was given");
        }
        if (count > 0) {
            throw new IllegalStateException("'" + text + "' needs the number of peers, but none was given");
        }
        if (share == 0 || peer < 0) {
            return share == 1 || (peer >= 0 && ids.get(peer));
        }
        return share == 1 || rank(peer) < share;
    }

    boolean isAll() {
        return share == 1;
    }

    /** Returns whether the text selects no peer, as {@code 0%} does. */
    boolean isEmpty() {
        return share == 0 && count == 0 && !isListed();
    }

    /** Returns whether the text asks for some peers without saying which. */
    boolean isDrawn() {
        return count > 0 || (share > 0 && share < 1);
    }

    /** Returns the number of peers that a percentage or a count selects among the given number. */
    long sizeAmong(int peers) {
        return count > 0 ? Math.min(count, peers) : Math.round(share * peers);
    }

    private double rank(int peer) {
        return (SplitMix64.mix(draw * 0x9E3779B97F4A7C15L + peer + 1) >>> 11) * 0x1p-53;
    }

    /** Returns a set in which a percentage or a count selects the peers that a seed draws. */
    PeerSet drawnBy(long seed) {
        return isDrawn() ? new PeerSet(this, seed) : this;
    }

    /** Returns a set in which a percentage selects exactly that share of the given number of peers, after rounding. */
    PeerSet exactAmong(int peers) {
        return isDrawn() ? highest(new int[peers], peers) : this;
    }

    /**
     * Returns the peers with the highest scores, as many as {@link #sizeAmong} gives. Ties are broken pseudo-randomly,
     * and a negative score excludes a peer.
     */
    PeerSet highest(int[] scores, int peers) {
        List<Integer> ranked = IntStream.range(0, scores.length)
                .filter(peer -> scores[peer] >= 0)
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(peer -> -scores[peer]).thenComparingDouble(this::rank))
                .toList();
        return new PeerSet(text, ranked.stream().limit(sizeAmong(peers)).mapToInt(Integer::intValue));
    }

    @Override
    public String toString() {
        return text;
    }
}
