package egoist.sim.paper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A file of the findings whose numbers come from the results of runs. */
interface ResultsFile {
    String text();

    /**
     * Returns the text with each number replaced by the value in its results folder, rounded to the precision that
     * the file uses.
     *
     * @param folders gives the results folder of a run, or null to leave that run's numbers unchanged
     */
    String filled(Function<String, @Nullable Path> folders) throws IOException;
}
