package egoist.sim.realtime;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One input that must be identical on all machines of a distributed experiment, such as the scenario or the build of
 * Egoist. The machines compare digests of the input. If the digests differ, this class writes an error message that
 * names the differing parts.
 *
 * @param digest decides whether two hosts agree
 * @param parts the values or hashes of its files, settings and versions, which only explain a difference
 */
public record HostInput(String name, String digest, Map<String, String> parts, String remedy) {
    private static final int MAX_LISTED = 3;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{32}");

    /** Returns the text that a host sends: the digest, and a line for each part.  */
    public String text() {
        StringBuilder text = new StringBuilder(digest);
        parts.forEach((part, value) ->
                text.append('\n').append(oneLine(part)).append('\t').append(oneLine(value)));
        return text.toString();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s", " ");
    }

    /** Returns the error for another host's {@link #text}, or empty if that host agrees with this one. */
    public Optional<String> mismatch(String otherText, String otherHost, String ownHost) {
        if (otherText.split("\n", 2)[0].equals(digest)) {
            return Optional.empty();
        }
        Map<String, String> own = partsIn(text());
        Map<String, String> other = partsIn(otherText);
        List<String> differences = Stream.concat(own.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(part -> !Objects.equals(own.get(part), other.get(part)))
                .sorted()
                .map(part -> difference(part, other.getOrDefault(part, "absent"), own.getOrDefault(part, "absent")))
                .toList();
        String detail = differences.isEmpty()
                ? ""
                : differences.stream()
                        .limit(MAX_LISTED)
                        .collect(Collectors.joining(", ", ": ", differences.size() > MAX_LISTED ? ", ..." : ""));
        return Optional.of(otherHost + " has another " + name + " than " + ownHost + detail + "; " + remedy);
    }

    private static Map<String, String> partsIn(String text) {
        return text.lines()
                .map(line -> line.split("\t", 2))
                .filter(fields -> fields.length == 2)
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1], (first, second) -> first));
    }

    private static String difference(String part, String other, String own) {
        return HASH.matcher(other + " " + own).find()
                ? part + " differs"
                : part + " is " + other + " instead of " + own;
    }
}
