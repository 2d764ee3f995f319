package egoist.node.rig;

import egoist.protocol.Environment;
import egoist.protocol.ForwardingEnvironment;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.Message;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes a node lie about its links, by wrapping the interface through which its peer sends messages. The node
 * announces a tenth of each real cost, and invents cheap links to all nodes it knows. The lies are consistent and
 * validly signed.
 */
public class Liar extends ForwardingEnvironment {
    private static final int SHARE = 10;
    private static final int INVENTED_MICROS = 1000;
    private static final int MAX_LINKS = 40;

    /** The wrapped interface, which really sends the messages. */
    final Environment world;

    private final Map<Integer, Boolean> known = new TreeMap<>();
    private final Map<Long, Announcement> announced = new HashMap<>();

    public Liar(Environment world) {
        super(world);
        this.world = world;
    }

    private Announcement lie(Announcement truth) {
        if (truth.origin() != 0) {
            known.put(truth.origin(), true);
            return truth;
        }
        return truth.departed() ? truth : announced.computeIfAbsent(truth.sequence(), sequence -> invented(truth));
    }

    private Announcement invented(Announcement truth) {
        Map<Integer, Integer> links = new TreeMap<>();
        known.keySet().stream().limit(MAX_LINKS).forEach(id -> links.put(id, INVENTED_MICROS));
        for (int i = 0; i < truth.degree(); i++) {
            links.put(truth.neighbour(i), Math.max(1, truth.cost(i) / SHARE));
        }
        return new Announcement(
                truth.origin(),
                truth.epoch(),
                truth.sequence(),
                false,
                links.keySet().stream().mapToInt(Integer::intValue).toArray(),
                links.values().stream().mapToInt(Integer::intValue).toArray(),
                new boolean[links.size()]);
    }

    @Override
    public void send(int to, Message message) {
        if (to > 0) {
            known.put(to, true);
        }
        if (message instanceof Announcement announcement) {
            world.send(to, lie(announcement));
        } else if (message instanceof DatabaseSync sync) {
            Announcement[] all =
                    Arrays.stream(sync.announcements()).map(this::lie).toArray(Announcement[]::new);
            world.send(to, new DatabaseSync(all, sync.last()));
        } else {
            world.send(to, message);
        }
    }
}
