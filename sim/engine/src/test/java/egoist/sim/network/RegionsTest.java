package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionsTest {
    @ParameterizedTest
    @CsvSource({
        "NewYork, north-america",
        "S\u00e3o_Paulo, south-america",
        "DaresSalaam, africa",
        "Asia Pacific (Singapore) ap-southeast-1, asia",
        "Asia Pacific (Sydney) ap-southeast-2, oceania",
        "aws:ap-southeast-3, asia",
        "azure:westeurope, europe",
        "gcp:australia-southeast1-a, oceania",
        "gcp:us-east4-a, north-america",
        "rack-west-1, ''",
        "Gotham, ''",
        "'', ''"
    })
    void aNameAloneGivesTheRegion(String name, String region) {
        assertEquals(region, Place.named(name).region());
    }

    @Test
    void coordinatesOverrideTheListOfNames() {
        assertEquals("europe", new Place("Toledo", 39.86, -4.03).region());
    }
}
