package egoist.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.message.Message;
import egoist.protocol.message.Pong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Peers on a busy machine, where replies are occasionally some milliseconds late although the links have not changed.
 */
class NoisyPingsTest {
    private static final int PEERS = 20;
    private static final int DEGREE = 3;

    /** Makes a peer's pongs appear late, as if its thread had waited for a CPU. */
    private record Late(SplittableRandom random, int[] alwaysMicros, Environment world) implements Lens {
        @Override
        public void send(int to, Message message) {
            world.send(to, message instanceof Pong pong ? late(pong) : message);
        }

        private Pong late(Pong pong) {
            int late = random.nextInt(2_000) + (random.nextInt(10) == 0 ? 40_000 : 0) + alwaysMicros[0];
            return new Pong(pong.sentMicros() - late, pong.loadThousandths());
        }
    }

    private static TinyWorld overlay(boolean ignored, int[] alwaysMicros) {
        TinyWorld world = new TinyWorld(PEERS, Configs.of(DEGREE, "ignore-noise", ignored, "path-probe", "0s"), 5);
        for (int id = 0; id < PEERS; id++) {
            SplittableRandom random = new SplittableRandom(id);
            int[] always = id == 0 ? alwaysMicros : new int[1];
            world.lens(id, environment -> new Late(random, always, environment));
        }
        world.joinAll();
        world.run(300);
        return world;
    }

    private static long linksChanged(TinyWorld world, double seconds) {
        long before = changes(world);
        world.run(seconds);
        return changes(world) - before;
    }

    private static long changes(TinyWorld world) {
        long changes = 0;
        for (int id = 0; id < PEERS; id++) {
            changes += world.peer(id).counts().linksChanged();
        }
        return changes;
    }

    @Test
    void anOverlayConvergesDespiteLateReplies() {
        TinyWorld restless = overlay(false, new int[1]);
        TinyWorld calm = overlay(true, new int[1]);
        long changed = linksChanged(restless, 900);
        long changedLess = linksChanged(calm, 900);
        assertTrue(4 * changedLess < changed, changedLess + " links changed instead of " + changed);
        assertEquals(1, calm.meanCostMicros() / restless.meanCostMicros(), 0.04, "paths are as good");
    }

    @Test
    void aLinkThatIsSlowerFromNowOnCostsMoreAfterASecondPing() {
        int[] slower = new int[1];
        TinyWorld world = overlay(true, slower);
        int before = world.peer(1).linkCost(0);
        slower[0] = 200_000;
        world.run(75); // The measured link cost must show the longer delay within two ping periods.
        assertTrue(
                world.peer(1).linkCost(0) > before + 20_000,
                before + " us before, now " + world.peer(1).linkCost(0));
    }
}
