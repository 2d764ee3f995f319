package egoist.sim.report.compare;

import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ShareBasis;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a ranking needs to know about its study, beyond the results.
 *
 * @param choices the swept settings that a user is free to choose, such as a parameter of a policy. The other axes
 *     describe the problem, so none of their values is the best
 * @param overlay the rows of {@code egoist sim what-if}, if the ranking is its answer
 * @param shares what the percentages in the times of messages refer to
 */
public record StudyFacts(List<String> choices, Optional<OverlayRows> overlay, ShareBasis shares) {

    /** The field of the manifest with the choices. */
    public static final String CHOICES = "choice_axes";

    static final StudyFacts NONE = new StudyFacts(List.of(), Optional.empty(), ShareBasis.PEERS);

    static StudyFacts of(ResultFolder folder, Optional<OverlayRows> overlay) {
        return new StudyFacts(
                folder.manifest()
                        .path(CHOICES)
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList(),
                overlay,
                ShareBasis.in(folder.manifest()));
    }
}
