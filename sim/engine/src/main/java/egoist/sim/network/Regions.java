package egoist.sim.network;

import static egoist.sim.network.Cities.key;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the continent of a host for which only a name is known, such as {@code Frankfurt} or {@code eu-west-1}. It
 * knows the simulator's built-in cities. The resource {@code regions.csv} adds the locations in the downloadable data
 * sets and the regions of cloud providers.
 */
final class Regions {

    private static final Pattern PROVIDER = Pattern.compile("^(aws|azure|gcp):");

    /** Matches a code such as eu-west-1 or europe-west1-b at the end of a name: its area, direction and number. */
    private static final Pattern CLOUD_CODE = Pattern.compile("(?:^| )([a-z]+)-(?:gov-)?([a-z]+)-?(\\d+)(?:-?[a-z])?$");

    private static final Map<String, String> BY_KEY = load();

    private Regions() {}

    /** Returns the region of a name, whatever its case, spaces and accents; empty if it is unknown. */
    static String of(String name) {
        String plain = PROVIDER.matcher(name.strip().toLowerCase(Locale.ROOT)).replaceFirst("");
        Matcher code = CLOUD_CODE.matcher(plain);
        if (code.find()) {
            String area = BY_KEY.getOrDefault(code.group(1) + "-", "");
            return BY_KEY.getOrDefault(key(code.group(1) + code.group(2) + code.group(3)), area);
        }
        return BY_KEY.getOrDefault(key(plain), "");
    }

    private static Map<String, String> load() {
        Map<String, String> regions = new HashMap<>();
        Cities.NETWORK.all().forEach(city -> regions.put(key(city.name()), city.region()));
        try (InputStream resource = Objects.requireNonNull(Regions.class.getResourceAsStream("regions.csv"));
                CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(resource)) {
            for (NamedCsvRecord line : reader) {
                String name = line.getField("name");
                // A name that ends in a hyphen is the area with which the codes of cloud regions begin.
                regions.put(name.endsWith("-") ? name : key(name), line.getField("region"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Map.copyOf(regions);
    }
}
