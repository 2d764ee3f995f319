package egoist.sim.report.csv;

import egoist.sim.changes.LinkChange;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.report.NumberText;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the rows of the result file {@code changes.csv}, which has the links that a policy has added to the scenario's
 * start or removed from it. Only changes that were made one after another have a step, and the costs after it.
 */
final class ChangeFile {
    private static final int LINK_FIELDS = 6;

    private ChangeFile() {}

    static List<List<String>> rows(List<LinkChange> changes) {
        List<List<String>> rows = new PackedRows();
        for (LinkChange change : changes) {
            OverlayCosts after = change.after();
            LinkChange.Link link = change.link();
            rows.add(Stream.of(
                            List.of(after == null ? "" : "" + change.step(), "" + change.kind()),
                            link == null ? Collections.nCopies(LINK_FIELDS, "") : fields(link),
                            after == null ? List.of("", "", "") : fields(after))
                    .flatMap(List::stream)
                    .toList());
        }
        return rows;
    }

    private static List<String> fields(LinkChange.Link link) {
        return List.of(
                Integer.toString(link.peer()),
                Integer.toString(link.neighbour()),
                link.peerName(),
                link.neighbourName(),
                Boolean.toString(link.bothWays()),
                NumberText.thousandths(link.cost()));
    }

    private static List<String> fields(OverlayCosts costs) {
        return List.of(
                NumberText.text(costs.mean() / 1000),
                NumberText.text(costs.pathMean() / 1000),
                NumberText.text(costs.unreachableShare()));
    }
}
