package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.protocol.parameter.Parameters;
import egoist.sim.group.Membership;
import egoist.sim.network.Place;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UplinksTest {
    private static Uplinks uplinks(String text) {
        return Propagation.of(new Parameters(Propagation.PARAMETERS, Map.of("uplinks", text)))
                .uplinks();
    }

    /** Transmitting 100 kB at 100 Mbit/s takes 8 ms. */
    @Test
    void aPlaceOverridesItsRegion() {
        List<Place> places = List.of(
                Place.named("London"),
                Place.named("Paris"),
                new Place("host 7", 59.9, 10.7),
                Place.named("japan"),
                Place.named("Tokyo"),
                Place.UNKNOWN);
        Uplinks uplinks = uplinks("europe 100, Paris 200,japan 10");
        assertArrayEquals(
                new long[] {8_000, 4_000, 8_000, 80_000, 16_000, 16_000},
                uplinks.copyMicros(100, places.size(), places::get, Membership.NONE));
        assertEquals(0, uplinks("").copyMicros(100, places.size(), places::get, Membership.NONE).length);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "europe | 'europe' is not a region or place followed by Mbit/s; write for example europe 20.7, asia 15.7",
                "europe 1, asia | 'asia' is not a region or place followed by Mbit/s; write for example europe 20.7, asia 15.7",
                "europe 0 | 0 for europe is outside 0.1 to 1000000",
                "europe 1, europe 2 | europe is named twice"
            })
    void errorsNameTheInvalidEntry(String text, String message) {
        assertEquals(
                "'uplinks': " + message,
                assertThrows(IllegalArgumentException.class, () -> uplinks(text))
                        .getMessage());
    }
}
