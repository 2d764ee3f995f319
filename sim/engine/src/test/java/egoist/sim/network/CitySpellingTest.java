package egoist.sim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CitySpellingTest {
    @Test
    void everyCityIsFoundWithAccentsAndInAnyCase() {
        for (City city : Cities.NETWORK.all()) {
            String name = city.name();
            for (String spelling : List.of(
                    name.toUpperCase(Locale.ROOT),
                    name.replace(' ', '_'),
                    name.replace('a', 'ã').replace("u", "u\u0308"))) {
                assertEquals(Optional.of(city), Cities.NETWORK.findInAnySpelling(spelling));
                assertEquals(city.region(), Regions.of(spelling), spelling);
            }
        }
        for (String name : List.of("Zürich", "São Paulo", "Tromsø", "İzmir", "Chișinău", "Hà Nội", "Gdańsk")) {
            assertTrue(Cities.NETWORK.findInAnySpelling(name).isPresent(), name);
        }
    }
}
