package egoist.protocol.partialview;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that a peer holds or sends grows with the overlay. */
@Tag("slow")
class BoundedStateTest {
    private record Usage(double stateBytes, double sentBytes, int largestMessage) {}

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", PartialWorld.LOWEST_BUDGET, "close-random"})
    void fourTimesThePeersCostAPeerAboutTheSame(String policy) {
        Usage small = usage(policy, 100);
        Usage large = usage(policy, 400);
        String both = small + " and " + large;
        assertTrue(large.stateBytes < 1.25 * small.stateBytes && large.stateBytes < 8_000, both);
        assertTrue(large.sentBytes < 1.25 * small.sentBytes, both);
        assertTrue(large.largestMessage < 1_000, both);
    }

    private static Usage usage(String policy, int peers) {
        PartialWorld world = PartialWorld.of(policy, peers, 1).run(100);
        world.bytes.clear();
        world.run(60);
        long state = Arrays.stream(world.present())
                .mapToLong(id -> size(world.peer(id), Collections.newSetFromMap(new IdentityHashMap<>())))
                .sum();
        long sent = world.bytes.values().stream().mapToLong(Long::longValue).sum();
        return new Usage((double) state / peers, (double) sent / peers, world.largestMessage);
    }

    /** Estimates the bytes of all objects that a peer refers to, except those that its driver shares among peers. */
    private static long size(@Nullable Object object, Set<Object> seen) {
        boolean shared = object instanceof Environment || object instanceof PeerConfig || object instanceof Workspace;
        if (object == null || shared || !seen.add(object)) {
            return 0;
        }
        long size = 16;
        Class<?> type = object.getClass();
        if (object instanceof Object[] array) {
            return size
                    + Arrays.stream(array)
                            .mapToLong(each -> 4 + size(each, seen))
                            .sum();
        }
        if (object instanceof List<?> list) {
            return size + size(list.toArray(), seen);
        }
        if (object instanceof BitSet bits) {
            return size + size(bits.toLongArray(), seen);
        }
        if (type.isArray()) {
            return size + (type == long[].class ? 8L : 4L) * Array.getLength(object);
        }
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                size += field.getType().isPrimitive() ? 8 : 4 + size(read(field, object), seen);
            }
        }
        return size;
    }

    private static @Nullable Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }
}
