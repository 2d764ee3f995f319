package egoist.sim.report.text;

import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Writes {@code ranking.csv}, which has the ranking that a run prints, with its verdicts. A script that read only the
 * means could take a policy that splits the overlay for the best, because its remaining paths are short.
 */
public final class RankingFile {
    public static final String NAME = "ranking.csv";

    private RankingFile() {}

    /** Ranks the other files of a folder, which must be complete. Results that allow no ranking get no file. */
    public static void write(ResultFolder folder) throws IOException {
        Optional<ComparisonResult> ranking = FolderComparisons.ofStudy(folder, note -> {});
        if (ranking.isPresent()) {
            Files.writeString(
                    folder.directory().resolve(NAME),
                    new RankingTable(ranking.get()).data().csv());
        }
    }
}
