package egoist.sim.data;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.input.DataException;
import egoist.sim.input.DataException.Proposal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes one refusal name all the settings that a file needs, so that the user need not find them one by one. A reader
 * stops at the first unclear point, and makes a {@link Proposal}. This class reads the file again with it, and
 * appends what the reader asks for next.
 */
public final class NeededSettings {
    private static final int MAX_FURTHER = 4;

    private NeededSettings() {}

    /**
     * Reads a file.
     *
     * @param reader reads the file with the user's settings and the given further ones
     * @throws DataException if the file is refused with the user's settings
     */
    public static <T> T read(Path file, Function<Map<String, String>, T> reader) {
        try {
            return reader.apply(Map.of());
        } catch (DataException first) {
            // A pipe can be read only once.
            String further = Files.isRegularFile(file) ? further(file, reader, first) : "";
            throw further.isEmpty() ? first : new DataException(reason(first) + further, first);
        }
    }

    private static String further(Path file, Function<Map<String, String>, ?> reader, DataException first) {
        Map<String, String> more = new HashMap<>();
        List<String> reasons = new ArrayList<>(List.of(reason(first)));
        Proposal proposal = DataException.proposal(first);
        while (reasons.size() <= MAX_FURTHER && !proposal.lastResort() && isNew(proposal, more)) {
            more.putAll(proposal.settings());
            try {
                var unused = reader.apply(more);
                break;
            } catch (RefusalException next) {
                proposal = DataException.proposal(next);
                if (reasons.contains(reason(next)) || !isNew(proposal, more)) {
                    break;
                }
                reasons.add(reason(next));
            }
        }
        return reasons.stream()
                .skip(1)
                .map(reason -> "; also: " + reason.replace(file + ": ", ""))
                .collect(Collectors.joining());
    }

    /** Returns whether a proposal adds to those that were tried. That for {@code where} may add a condition. */
    public static boolean isNew(Proposal proposal, Map<String, String> tried) {
        return proposal.settings().entrySet().stream()
                .anyMatch(setting -> setting.getKey().endsWith("where")
                        ? !setting.getValue().equals(tried.get(setting.getKey()))
                        : !tried.containsKey(setting.getKey()));
    }

    /** Returns a message without the preview of the table's first rows. */
    private static String reason(RefusalException error) {
        return String.valueOf((error.getCause() instanceof DataException cause ? cause : error).getMessage());
    }
}
