package egoist.sim.checkpoint;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.WiringProblem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Serializes and deserializes the state of a simulation for a checkpoint, using the library Kryo. It preserves shared
 * references, and accepts only the classes that a {@link GraphTypes} lists. The caller can exclude objects that it is
 * able to rebuild. Such an object is saved only as its index in a list, and is replaced by the rebuilt object when the
 * checkpoint is read.
 */
public final class GraphCodec {
    private static final int BUFFER = 1 << 16;

    private final Kryo kryo = new Kryo();

    /**
     * @param external the external objects, in the same order for the writer and the reader
     */
    public GraphCodec(GraphTypes types, List<?> external) {
        kryo.setRegistrationRequired(true);
        kryo.setReferences(true);
        kryo.setInstantiatorStrategy(new StdInstantiatorStrategy());
        ExternalSerializer outside = new ExternalSerializer(external);
        for (Object object : external) {
            kryo.register(object.getClass(), outside);
        }
        types.classes().forEach(kryo::register);
        if (types.classes().contains(WiringProblem.class)) {
            // Only the copy that a policy is reading has this component, but Kryo must know the class of a null too.
            kryo.register(Observations.Access.class, outside);
        }
        // Kryo fills a collection through its methods, so its constructor must not be skipped.
        kryo.register(ArrayDeque.class).setInstantiator(ArrayDeque::new);
    }

    /** Writes {@code root} and all objects reachable from it. */
    public void write(Object root, OutputStream out) throws IOException {
        try {
            Output output = new Output(out, BUFFER);
            kryo.writeObject(output, root);
            output.flush();
        } catch (KryoException e) {
            throw unwrapped(e);
        }
    }

    /**
     * Reads a graph written by {@link #write}.
     *
     * @throws IOException if reading fails or the data is invalid
     */
    public <T> T read(Class<T> type, InputStream in) throws IOException {
        try {
            return kryo.readObject(new Input(in, BUFFER), type);
        } catch (KryoException | IndexOutOfBoundsException | ClassCastException e) {
            throw new IOException("invalid checkpoint data: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the I/O error that the serialization library Kryo wrapped in its own exception. Any other failure of
     * Kryo means that a class was not registered, and is thrown as an unchecked exception.
     */
    private static IOException unwrapped(KryoException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException io) {
                return io;
            }
        }
        String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        throw new IllegalStateException(cause.replaceFirst(".*not registered: (.*)", "$1 cannot be saved"), e);
    }

    /**
     * Serializes an external object (one that the reader rebuilds itself) as its index in the list of such objects.
     */
    private static final class ExternalSerializer extends Serializer<Object> {
        private final List<?> external;
        private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();

        ExternalSerializer(List<?> external) {
            super(false, true);
            this.external = external;
            for (int i = 0; i < external.size(); i++) {
                numbers.put(external.get(i), i);
            }
        }

        @Override
        public void write(Kryo kryo, Output output, Object object) {
            Integer number = numbers.get(object);
            if (number == null) {
                throw new IllegalStateException("not a registered external object: " + object);
            }
            output.writeVarInt(number, true);
        }

        @Override
        public Object read(Kryo kryo, Input input, Class<? extends Object> type) {
            return external.get(input.readVarInt(true));
        }
    }
}
