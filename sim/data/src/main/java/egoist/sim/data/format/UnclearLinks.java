package egoist.sim.data.format;

import egoist.sim.data.Amount;
import egoist.sim.data.Selection;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thrown when a file of overlay links can be interpreted in more than one way, for example if its first row could be
 * either a header or a link. The exception lists the possible interpretations. {@link #refusal} turns it into an error
 * message that shows the user the first links under each interpretation, and how to select it.
 */
final class UnclearLinks extends RuntimeException {
    static final String REWRITE = "write one link in each row, below the header 'from,to'";

    private static final long serialVersionUID = 1;
    private static final String SEPARATORS = " ,;|:[{";

    private final transient List<Selection> readings;

    /** @param readings for each possible interpretation, the user's settings together with those that select it */
    UnclearLinks(String problem, List<Selection> readings) {
        super(problem);
        this.readings = readings;
    }

    /**
     * Throws if the first row of a file without a header may not be a link. That is the case if none of its nodes
     * occurs in another row. It is also the case if the row could hold the numbers of nodes and links, with which some
     * edge lists begin.
     */
    static void requireLinkInFirstRow(List<Ends> links, Selection selection) {
        Ends first = links.get(0);
        Set<String> own = names(links.stream().takeWhile(link -> link.place().equals(first.place())));
        // Files that were joined repeat their header.
        List<Ends> rest = links.stream()
                .filter(link -> !link.place().equals(first.place()))
                .filter(link -> !link.from().equals(first.from()) || !link.to().equals(first.to()))
                .toList();
        Set<String> others = names(rest.stream());
        double count = Amount.of(first.to()).number();
        boolean counts = own.size() <= 2
                && Amount.of(first.from()).number() >= others.size()
                && (count == rest.size() || 2 * count == rest.size());
        if (!rest.isEmpty() && (counts || Collections.disjoint(own, others))) {
            throw ofFirstRow(first.place(), selection);
        }
    }

    static UnclearLinks ofFirstRow(String place, Selection selection) {
        return new UnclearLinks(
                place + ": the first row may be a header",
                List.of(selection.withHeader(true), selection.withHeader(false)));
    }

    private static Set<String> names(Stream<Ends> links) {
        return links.flatMap(link -> Stream.of(link.from(), link.to()))
                .map(Node::key)
                .collect(Collectors.toSet());
    }

    /**
     * Describes a name with a separator that occurs at only one end of the links, and so may be a list of names.
     *
     * @param allowed a separator that can only be part of a name; may be empty
     */
    static Optional<String> joinedNames(Collection<Ends> links, String allowed) {
        for (char mark : SEPARATORS.replace(allowed, "").toCharArray()) {
            Optional<String> from = first(links, Ends::from, mark);
            Optional<String> to = first(links, Ends::to, mark);
            if (from.isPresent() != to.isPresent()) {
                return from.or(() -> to);
            }
        }
        return Optional.empty();
    }

    static Optional<String> first(Collection<Ends> links, Function<Ends, String> end, char mark) {
        return links.stream()
                .filter(link -> end.apply(link).indexOf(mark) >= 0)
                .findFirst()
                .map(link -> link.place() + ": " + LinkFile.quoted(end.apply(link)) + " may be several names");
    }

    /**
     * Returns the error for the user.
     *
     * @param remedy describes to the user how to select an interpretation
     * @param mayHaveLists whether the setting {@code to} could select a list inside each JSON object, which does not
     *     appear as a column
     */
    DataException refusal(
            Function<Selection, LinkFile> reader, Function<Selection, String> remedy, boolean mayHaveLists) {
        List<String> offers = new ArrayList<>();
        addOffers(reader, remedy, offers);
        return new DataException(
                getMessage() + "; " + (offers.isEmpty() ? "" : String.join("; ", offers) + "; if no reading is right, ")
                        + REWRITE
                        + (mayHaveLists
                                ? "; if each record lists a node's neighbours, set 'from' to the node's key and 'to' to the key of that list"
                                : ""),
                this);
    }

    private void addOffers(
            Function<Selection, LinkFile> reader, Function<Selection, String> remedy, List<String> offers) {
        for (Selection reading : readings.stream().distinct().toList()) {
            try {
                offers.add("with " + remedy.apply(reading) + ", it has "
                        + reader.apply(reading).firstLinks());
            } catch (UnclearLinks further) {
                further.addOffers(reader, remedy, offers);
            } catch (DataException other) {
                // The interpretation may be right, and only need a further change.
                Throwable reason = other.getCause() instanceof DataException withoutPreview ? withoutPreview : other;
                offers.add("with " + remedy.apply(reading) + ", it is refused (" + reason.getMessage() + ")");
            }
        }
    }
}
