package egoist.sim.data.format;

import static egoist.sim.data.TestFiles.assertRejected;
import static egoist.sim.data.TestFiles.names;
import static egoist.sim.data.TestFiles.resource;
import static egoist.sim.data.TestFiles.roundTrips;
import static egoist.sim.data.TestFiles.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.Measurements;
import egoist.sim.data.TestFiles;
import egoist.sim.input.DataException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules and settings that choose the columns and rows of a list of pairs. */
class PairListFormatTest {
    private static final String PHASES = "pairs-phases-of-a-probe.csv";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rtt_us_avg            | 0.5
        latency_usecs         | 0.5
        rtt_microsec          | 0.5
        RTT (in \u00b5s)      | 0.5
        RTT in microseconds   | 0.5
        avgRttUs              | 0.5
        RTTMs                 | 500
        rtt_us_east           | 500
        US latency            | 500
        one_way_delay [us]    | 1
        end_to_end_delay_us   | 0.5
        round_trip_time_ms    | 500
        """)
    void unitsAreFoundAnywhereInAHeading(String heading, double roundTrip) {
        assertEquals(
                roundTrip / 2,
                roundTrips(text("src,dst,loss," + heading + "/ a,b,0,250/ b,a,0,250"))
                        .get("a>b"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rtt_min,rtt_mean,rtt_median   | median  | rtt_median
        rtt_min,rtt_mean,rtt_median   | minimum | rtt_min
        rtt_min,rtt_mean,rtt_median   | mean    | rtt_mean
        min,avg,max                   | median  | avg
        pings_sent,avg_hops,avgrtt    | median  | avgrtt
        last_hop_rtt,time,foo         | median  | last_hop_rtt
        time,value,seq                | median  | value
        elapsed_s,duration_ms,rtt_std | median  | duration_ms
        """)
    void documentedRulesChooseTheValue(String headings, String statistic, String chosen) {
        Measurements network = text("src,dst," + headings + "/ a,b,7,8,9/ b,a,7,8,9", "statistic=" + statistic);
        assertEquals(chosen, network.summary().choices().value());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        src,dst,icmp_rtt,tcp_rtt/ a,b,7,8/ b,a,7,8           | set 'value: icmp_rtt' or 'value: tcp_rtt' (for egoist sim data: --set value=icmp_rtt)
        src,dst,RTT a,RTT b/ a,b,7,8/ b,a,7,8                | --set "value=RTT a"
        src,dst,foo,bar/ a,b,7,8/ b,a,7,8                    | 'value: foo' or 'value: bar'
        src,dst,rtt_run,foo/ a,b,7,8/ b,a,7,8                | 'value: rtt_run' or 'value: foo'
        src,dst,hops/ a,b,7/ b,a,7                           | without a column of delays
        src,dst,time/ a,b,1767607200/ b,a,1767607201         | without a column of delays
        x,y,z,rtt/ a,b,c,7/ b,c,a,8/ c,a,b,9                 | 'from: x' or 'from: y' or 'from: z'
        src_host,src_region,dst,rtt/ h,eu,x,7/ h,us,x,8      | 'from: src_host' or 'from: src_region'
        src,dst,rtt/ a,b,7,5/ b,a,8,5                        | has 4 fields, but the table has 3 columns
        src,dst,rtt,n/ a,b,slow,5/ b,a,slow,5                | 'slow' is not a number
        src,dst,hop,rtt/ a,b,1,2/ a,b,2,30                   | 'where: hop=1' or 'where: hop=2'
        src,dst,isp,rtt/ a,b,x,9/ a,b,y,30/ b,a,x,9/ b,a,y,31 | 'where: isp=x' or 'where: isp=y'
        """)
    void ambiguousTablesAreRejectedWithTheCandidates(String table, String expected) {
        assertRejected(expected, table);
        assertRejected("the first rows were read as [", table);
    }

    @Test
    void settingsReadAnyRectangularTable() {
        String table = "7,x,eu,9,y,us/ 8,y,us,6,x,eu";
        assertEquals(Map.of("y>x", 9.0, "x>y", 6.0), roundTrips(text(table, "from=5", "to=2", "value=4", "kind=rtt")));
        assertEquals(List.of("eu:x", "us:y"), names(text(table, "from=3+2", "to=6+5", "value=1", "kind=rtt")));
        assertEquals(
                3,
                roundTrips(text("lat,lon,count/ a,b,3/ b,a,4", "from=lat", "to=LON", "value=count"))
                        .get("a>b"));
        assertRejected(
                "the columns are src, dst, rtt_ms; did you mean 'rtt_ms'?", "src,dst,rtt_ms/ a,b,3", "value=rtt_m");
        assertThrows(IllegalArgumentException.class, () -> TestFiles.settings("where=rtt"));
        String format = assertThrows(IllegalArgumentException.class, () -> TestFiles.settings("format=pair"))
                .getMessage();
        assertTrue(format.endsWith("did you mean 'pairs'?"), format);
    }

    @Test
    void whereSelectsOrCombinesGroups() {
        String message =
                assertThrows(DataException.class, () -> resource(PHASES)).getMessage();
        assertTrue(message.contains("--set where=phase=rtt"), message);
        assertEquals(roundTrips(resource("five-places.csv")), roundTrips(resource(PHASES, "where=phase=rtt")));
        assertEquals(2.1, roundTrips(resource(PHASES, "where=phase=*")).get("north>east"));
        assertEquals(
                5,
                roundTrips(text(
                                "src,dst,at,n,rtt/ a,b,\"x, y\",1,5/ a,b,\"x, y\",2,9/ a,b,z,1,7",
                                "where=at=x, y,n=1.0"))
                        .get("a>b"));
        assertRejected("no row has phase=rt; column 'phase' has rtt", "src,dst,phase,ms/ a,b,rtt,5", "where=phase=rt");
    }

    @Test
    void theSummaryShowsEveryChoice() {
        assertEquals(
                "list of pairs, 5 nodes, names from the columns of senders and receivers, round trips in s, 46.0 to 240 ms, median 155,"
                        + " nothing missing; from: source, to: target, value: duration_seconds; unit from the heading; rows left out: 40"
                        + " without phase=rtt; columns left out: phase",
                resource(PHASES, "where=phase=rtt").summary().line());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        src,dst,rtt/ a,b,140/ a,b,0/ b,a,90                      | auto   | 140 | 1
        src,dst,rtt/ a,b,140/ a,b,0/ b,a,90                      | 0      | 140 | 0
        src,dst,rtt/ a,b,140/ a,b,0/ b,a,90                      | none   | 70  | 0
        src,dst,rtt/ a,b,2/ a,b,0/ b,a,1                         | auto   | 1   | 1
        src,dst,rtt/ a,b,140/ a,b,99999/ b,a,90                  | auto   | 140 | 1
        src,dst,rtt/ a,b,140/ a,b,9999999/ b,a,90                | 9999999 | 140 | 0
        src,dst,rtt/ a,b,140/ a,b,#N/A/ b,a,90                   | auto   | 140 | 0
        src,dst,rtt,success/ a,b,140,true/ a,b,1000,false        | auto   | 140 | 0
        src,dst,rtt,unit/ a,b,140,ms/ a,b,0.14,s/ b,a,90000,us   | auto   | 140 | 0
        src,dst,rtt_ms,rtt_s/ a,b,140,0.14/ b,a,90,0.09          | auto   | 140 | 0
        '# src dst rtt_s/ a b 0.14/ b a 0.09/ a c 0.2'           | auto   | 140 | 0
        """)
    void valuesMeanWhatTheFileMeans(String table, String missing, double roundTrip, int warnings) {
        Measurements network = text(table, "missing=" + missing);
        assertEquals(roundTrip, roundTrips(network).get("a>b"));
        assertEquals(
                warnings,
                network.summary().warnings().size(),
                network.summary().warnings().toString());
    }
}
