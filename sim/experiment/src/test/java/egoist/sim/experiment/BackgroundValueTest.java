package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** A background computation returns or fails as it would on the caller's thread. */
class BackgroundValueTest {
    @Test
    void itsOwnThreadComputesTheValue() {
        assertEquals(
                "other",
                new BackgroundValue<>("other", () -> Thread.currentThread().getName()).take());
    }

    @Test
    void failuresKeepTheirType() {
        BackgroundValue<String> starved = new BackgroundValue<>("starved", () -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertThrows(OutOfMemoryError.class, starved::take);
        BackgroundValue<Integer> wrong = new BackgroundValue<>("wrong", () -> Integer.valueOf("five"));
        assertThrows(NumberFormatException.class, wrong::take);
    }
}
