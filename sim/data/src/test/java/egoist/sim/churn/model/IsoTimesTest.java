package egoist.sim.churn.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Checks the fast parser of the usual dates against the general one. */
class IsoTimesTest {
    private static final int TRIALS = 20_000;
    private static final String CHARACTERS = "0123456789-+:.,TZtz P\u0663";

    private final SplitMix64 random = new SplitMix64(1);

    private OffsetDateTime anyTime() {
        int nanos = random.nextInt(1_000_000_000);
        nanos -= nanos % (int) Math.pow(10, random.nextInt(10));
        int offset = random.nextInt(2) == 0 ? 0 : 60 * (random.nextInt(2 * 18 * 60 + 1) - 18 * 60);
        return Instant.ofEpochSecond(3L * random.nextInt(Integer.MAX_VALUE) - 1_000_000_000, nanos)
                .atOffset(ZoneOffset.ofTotalSeconds(offset));
    }

    private String written(OffsetDateTime time) {
        String text = DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        text = random.nextInt(2) == 0 ? text : text.replace('T', ' ');
        return random.nextInt(2) == 0 ? text : text.replace("Z", "");
    }

    @Test
    void bothParsersReadTheUsualForms() {
        for (int trial = 0; trial < TRIALS; trial++) {
            OffsetDateTime time = anyTime();
            String text = written(time);
            long micros =
                    ChronoUnit.MICROS.between(Instant.EPOCH, time.toInstant().truncatedTo(ChronoUnit.MICROS));
            assertEquals(OptionalLong.of(micros), IsoTimes.parseUsual(text), text);
            assertEquals(micros, IsoTimes.parse(text), text);
        }
    }

    @Test
    void aChangedDateGetsTheGeneralParsersResultOrNone() {
        int accepted = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            StringBuilder changed = new StringBuilder(written(anyTime()));
            int at = random.nextInt(changed.length());
            char other = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
            switch (random.nextInt(5)) {
                case 0 -> changed.insert(at + 1, other);
                case 1 -> changed.deleteCharAt(at);
                case 2 -> changed.setLength(at);
                default -> changed.setCharAt(at, other);
            }
            String text = changed.toString();
            OptionalLong fast = IsoTimes.parseUsual(text);
            if (fast.isPresent()) {
                accepted++;
                assertEquals(IsoTimes.parse(text), fast.getAsLong(), text);
            }
        }
        assertTrue(accepted > TRIALS / 20 && accepted < TRIALS / 2, "accepted " + accepted);
    }
}
