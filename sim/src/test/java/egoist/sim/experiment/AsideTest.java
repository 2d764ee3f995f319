package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** Work done aside ends as it would on the caller's thread. */
class AsideTest {
    @Test
    void itsOwnThreadComputesTheValue() {
        assertEquals("other", new Aside<>("other", () -> Thread.currentThread().getName()).take());
    }

    @Test
    void failuresKeepTheirKind() {
        Aside<String> starved = new Aside<>("starved", () -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertThrows(OutOfMemoryError.class, starved::take);
        Aside<Integer> wrong = new Aside<>("wrong", () -> Integer.valueOf("five"));
        assertThrows(NumberFormatException.class, wrong::take);
    }
}
