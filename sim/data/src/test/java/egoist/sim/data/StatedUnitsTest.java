package egoist.sim.data;

import static egoist.sim.data.TestFiles.assertRejected;
import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.sim.input.DataException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Units and kinds of delays are stated or conventional. */
class StatedUnitsTest {
    private static final Map<String, Integer> EXPONENTS = Map.of("s", -3, "us", 3, "ns", 6);

    private static String written(String layout, int exponent) {
        return layout.formatted(Stream.of(40, 60, 90)
                .map(millis -> BigDecimal.valueOf(millis, -exponent).toPlainString())
                .toArray());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from,to,rtt/ a,b,%s/ a,c,%s/ b,c,%s",
                "0,%1$s,%2$s/ %1$s,0,%3$s/ %2$s,%3$s,0",
                "{\"a\": {\"b\": %s, \"c\": %s}, \"b\": {\"c\": %s}}",
                "| | a | b | c |/ |---|---|---|---|/ | a | | %1$s | %2$s |/ | b | %1$s | | %3$s |/ | c | %2$s | %3$s | |",
                "1,2 %s/ 1,3 %s/ 2,3 %s",
                "a b {'delay': %s}/ a c {'delay': %s}/ b c {'delay': %s}"
            })
    void delaysInAnotherUnitAreRefusedWithItsSetting(String layout) {
        Map<String, Double> right = roundTrips(text(written(layout, 0)));
        EXPONENTS.forEach((unit, exponent) -> {
            assertRejected("'unit: " + unit + "'", written(layout, exponent));
            assertEquals(right, roundTrips(text(written(layout, exponent), "unit=" + unit)), unit);
        });
    }

    @ParameterizedTest
    @CsvSource({"0.99, false", "1, true", "400, true", "401, false"})
    void theMedianAsWrittenDecides(String delay, boolean read) {
        for (String kind : List.of("kind=rtt", "kind=one-way")) {
            String table = "from,to,delay/ a,b," + delay;
            if (read) {
                assertEquals(2, text(table, kind).size());
            } else {
                assertRejected("'unit: ms'", table, kind);
                assertEquals(2, text(table, kind, "unit=ms").size());
            }
        }
    }

    @Test
    void aUnitAtEachValueIsStated() {
        assertEquals(
                0.2,
                roundTrips(text("{\"a\": {\"b\": \"200 us\"}, \"b\": {\"a\": \"200 us\"}}"))
                        .get("a>b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b 40/ a c 60/ b c 90",
                "a b {'weight': 40}/ a c {'weight': 60}/ b c {'weight': 90}",
                "source,target,weight/ a,b,40/ a,c,60/ b,c,90"
            })
    void allExportsOfAWeightedGraphNeedTheKindAndThenAgree(String export) {
        assertRejected("set 'kind: rtt' or 'kind: one-way'", export);
        assertEquals(40, roundTrips(text(export, "kind=rtt")).get("b>a"));
        assertEquals(80, roundTrips(text(export, "kind=one-way")).get("b>a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dist", "length", "distance_miles", "hops", "count", "ping_count"})
    void noLengthOrCountIsOfferedAsADelay(String heading) {
        for (String layout : List.of(
                "from,to,%s/ a,b,30/ b,c,50/ a,c,70",
                "a b {'%1$s': 30}/ b c {'%1$s': 50}", "from,to,metric,value/ a,b,%1$s,30/ b,c,%1$s,50")) {
            String message = assertThrows(DataException.class, () -> text(layout.formatted(heading)))
                    .getMessage();
            assertFalse(message.contains("'value: "), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-way", "OWD", "one_way_delay"})
    void aColumnOfKindsSaysWhetherDelaysAreRoundTrips(String oneWay) {
        String plain = "from,to,type,ms/ a,b,%1$s,40/ a,c,%1$s,50".formatted(oneWay);
        assertEquals(80, roundTrips(text(plain)).get("a>b"));
        assertEquals(40, roundTrips(text(plain, "kind=rtt")).get("a>b"));
        assertRejected("mixes round trips and one-way delays", plain + "/ b,c,rtt,60");
        String both = plain + "/ a,b,rtt,81/ a,c,rtt,99";
        assertRejected("'where: type=" + oneWay + "' or 'where: type=rtt'", both);
        assertEquals(80, roundTrips(text(both, "where=type=" + oneWay)).get("a>b"));
        assertEquals(81, roundTrips(text(both, "where=type=rtt")).get("a>b"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0,1,2/     | a,b,40/ a,c,50/ b,c,60/ a,d,70/ b,d,80/ c,d,90
        ,0,1,2/    | 0,a,b,40/ 1,a,c,50/ 2,b,c,60/ 3,a,d,70/ 4,b,d,80/ 5,c,d,90
        """)
    void theNumberedHeaderOfPandasIsNoPair(String header, String rows) {
        assertEquals(roundTrips(text(rows, "kind=rtt")), roundTrips(text(header + " " + rows, "kind=rtt")));
    }

    @Test
    void theNumberedHeaderOfPandasIsNoPairOfNumberedNodes() {
        String table = ",0,1,2/ 0,0,1,40/ 1,0,2,50/ 2,1,2,60/ 3,0,3,70/ 4,1,3,80/ 5,2,3,90";
        assertEquals(
                40,
                roundTrips(text(table, "kind=rtt", "from=2", "to=3", "value=4")).get("0>1"));
    }

    @Test
    void namesThatDifferOnlyInCaseAreOneHost() {
        assertEquals(List.of("h1", "H3", "h2"), TestFiles.names(text("from,to,rtt_ms/ h1,H3,10/ h3,h2,20/ H2,H1,30")));
    }
}
