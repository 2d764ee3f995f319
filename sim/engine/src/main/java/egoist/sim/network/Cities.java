package egoist.sim.network;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The built-in list of about 240 cities, with their coordinates, in which the simulator can place peers. The list is
 * read from the resource {@code cities.csv} and is immutable.
 */
public final class Cities {
    private static final Pattern IGNORED = Pattern.compile("[^\\p{L}\\p{N}]");

    public static final Cities NETWORK = load();

    private final List<City> all;
    private final Map<String, City> byName = new HashMap<>();
    private final Map<String, City> byKey = new HashMap<>();

    private Cities(List<City> all) {
        this.all = List.copyOf(all);
        all.forEach(city -> byName.put(city.name(), city));
        all.forEach(city -> byKey.put(key(city.name()), city));
    }

    public List<City> all() {
        return all;
    }

    Optional<City> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Finds a city whatever the case, spaces and accents of its name. */
    public Optional<City> findInAnySpelling(String name) {
        return Optional.ofNullable(byKey.get(key(name)));
    }

    /** Reduces a name to its plain letters and digits. Unicode does not decompose the stroke in Tromsø. */
    static String key(String name) {
        return IGNORED.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .replace('ø', 'o');
    }

    private static Cities load() {
        List<City> cities = new ArrayList<>();
        try (InputStream resource = Objects.requireNonNull(Cities.class.getResourceAsStream("cities.csv"));
                CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(resource)) {
            for (NamedCsvRecord line : reader) {
                cities.add(new City(
                        line.getField("name"),
                        line.getField("region"),
                        Double.parseDouble(line.getField("lat")),
                        Double.parseDouble(line.getField("lon")),
                        Double.parseDouble(line.getField("weight"))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Cities(cities);
    }
}
