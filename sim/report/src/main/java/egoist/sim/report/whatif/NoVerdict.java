package egoist.sim.report.whatif;

import egoist.sim.report.compare.OverlayRows;
import egoist.sim.report.results.ResultFolder;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Tells the user why an experiment gives no recommendation for a real overlay. Such an experiment simulates the overlay
 * under several neighbour selection policies, and normally recommends one of them. One possible reason is that some of
 * the simulations are missing.
 */
public final class NoVerdict {
    /** The field of JSON output with the sentence, and of the manifest with the reason in it. */
    public static final String FIELD = "no_verdict";

    private NoVerdict() {}

    /** Returns nothing if the study has a verdict, or is not about a real overlay. */
    public static Optional<String> of(ResultFolder folder) {
        JsonNode manifest = folder.manifest();
        String reason = manifest.path(OverlayRows.FACTS).isObject() && OverlayRows.isPartial(manifest)
                ? "some simulations of the study are missing, and they could change it"
                : manifest.path(FIELD).asString("");
        return reason.isEmpty() ? Optional.empty() : Optional.of("There is no verdict on the overlay: " + reason + ".");
    }
}
