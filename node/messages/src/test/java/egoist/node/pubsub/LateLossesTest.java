package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A source ends its run while the hub is cut off, and neighbours later show the hub that it has missed some of that run. */
@Tag("slow")
class LateLossesTest extends StoreFixture {
    private static final String GAP = "# LOST -1";

    private StoredSession session;

    /** When the hub hears of what it has missed. */
    private enum Moment {
        WHILE_THE_SOURCE_IS_DOWN,
        BEFORE_THE_PAGE,
        AFTER_THE_PAGE
    }

    /** Returns the late news of a message that the sensor has published just before its crash. */
    private Runnable miss(boolean knowsLog, Draft message) {
        session = session(hub);
        if (knowsLog) {
            sensor.publish(durable("meter", "1"));
        }
        fleet.run(3);
        assertEquals(knowsLog ? "meter=1" : "", drain(session));
        hub.cut = true;
        sensor.publish(message);
        fleet.run(3);
        Runnable news = hub.lateNews(sensor);
        sensor.crash();
        return news;
    }

    private List<String> returnAndRead(Moment moment, Runnable news) {
        hub.cut = false;
        if (moment == Moment.WHILE_THE_SOURCE_IS_DOWN) {
            news.run();
            fleet.run(90);
        }
        sensor.start();
        sensor.diskStalls = moment == Moment.BEFORE_THE_PAGE;
        sensor.publish(draft("meter", "3"));
        fleet.run(3);
        if (moment != Moment.WHILE_THE_SOURCE_IS_DOWN) {
            news.run();
        }
        fleet.run(20);
        sensor.diskStalls = false;
        fleet.run(90);
        return Stream.of(drain(session).split(", ")).sorted().toList();
    }

    private static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (Moment moment : Moment.values()) {
            cases.add(Arguments.of(moment, false));
            cases.add(Arguments.of(moment, true));
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aDurableMessageComesFromTheLogWithoutAGap(Moment moment, boolean knowsLog) {
        Runnable news = miss(knowsLog, durable("meter", "2"));
        assertEquals(List.of("meter=2", "meter=3"), returnAndRead(moment, news));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aPlainMessageBecomesAGap(Moment moment, boolean knowsLog) {
        Runnable news = miss(knowsLog, draft("meter", "2"));
        assertEquals(List.of(GAP, "meter=3"), returnAndRead(moment, news));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aDurableMessageBecomesAGapIfItsSourceHasLostItsStore(Moment moment, boolean knowsLog) throws IOException {
        Runnable news = miss(knowsLog, durable("meter", "2"));
        sensor.restore(Map.of());
        sensor.crash();
        assertEquals(
                List.of(GAP, "meter=3"),
                returnAndRead(moment, news).stream().distinct().toList());
    }

    @Test
    void aNewLogDoesNotHideTheLossOfAnUnknownOne() throws IOException {
        Runnable news = miss(false, durable("meter", "2"));
        sensor.restore(Map.of());
        hub.cut = false;
        sensor.publish(durable("meter", "3"));
        fleet.run(3);
        news.run();
        fleet.run(20);
        assertEquals("meter=3, " + GAP, drain(session));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStatusNamesASourceThatStaysAway(boolean knowsLog) {
        Runnable news = miss(knowsLog, durable("meter", "2"));
        hub.cut = false;
        news.run();
        fleet.run(90);
        assertEquals("", drain(session));
        assertEquals(
                List.of("n2"),
                hub.state.deliveries.lags().stream().map(SourceLag::name).toList());
    }

    @Test
    void aSourceOfAnEarlierVersionMayHaveHadPlainMessages() {
        sensor.statesContent = false;
        Runnable news = miss(true, durable("meter", "2"));
        assertEquals(List.of(GAP, "meter=2", "meter=3"), returnAndRead(Moment.AFTER_THE_PAGE, news));
    }

    @Test
    void laterMarksCountAReportOfLossesAsAPlainMessage() {
        sensor.state.queue.addLossReport();
        sensor.state.queue.poll(1);
        sensor.publish(durable("meter", "1"));
        sensor.runStore();
        assertEquals(1, sensor.state.queue.poll(1).entries().get(0).mark().getPlainEnd());
    }
}
