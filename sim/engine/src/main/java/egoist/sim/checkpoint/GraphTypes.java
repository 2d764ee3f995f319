package egoist.sim.checkpoint;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds all classes whose objects can occur in a simulation's checkpoint, so that they can be registered with the
 * serializer. It starts at given root classes and follows the types of their fields by reflection, so new fields are
 * covered automatically. Reflection cannot tell which classes a field may hold if the field's type is, for example, an
 * interface that is not sealed. The caller must list the possible classes for such a type by calling {@link #stand}.
 */
public final class GraphTypes {
    /** The collections besides lists that may be saved. Their order does not depend on hash codes. */
    private static final Set<Class<?>> COLLECTIONS = Set.of(BitSet.class, ArrayDeque.class, TreeMap.class);

    private final Map<Class<?>, List<Class<?>>> implementations = new HashMap<>();
    private final Set<Class<?>> outside = new LinkedHashSet<>();
    private final Set<Class<?>> found = new LinkedHashSet<>();
    private final StringBuilder structure = new StringBuilder();

    /** Declares the classes that a field of type {@code declared} may hold. */
    public GraphTypes stand(Class<?> declared, List<Class<?>> classes) {
        implementations.put(declared, List.copyOf(classes));
        return this;
    }

    /** Declares types whose instances are external: the reader supplies them, so they are not written. */
    public GraphTypes outside(Class<?>... types) {
        outside.addAll(List.of(types));
        return this;
    }

    /**
     * Adds all classes reachable through the fields of {@code roots}.
     *
     * @throws IllegalStateException if the possible classes of a field are unknown; the message names the field
     */
    public GraphTypes from(Class<?>... roots) {
        for (Class<?> root : roots) {
            follow(root, root.getName());
        }
        return this;
    }

    /** Returns all classes found, in a deterministic order. */
    List<Class<?>> classes() {
        return List.copyOf(found);
    }

    /**
     * Describes all classes and their fields. Versions can read each other's graphs only if their descriptions are
     * equal.
     */
    public String structure() {
        return structure.toString();
    }

    private void follow(Type type, String where) {
        if (type instanceof Class<?> single) {
            followClass(single, where);
        } else if (type instanceof ParameterizedType generic) {
            follow(generic.getRawType(), where);
            Arrays.stream(generic.getActualTypeArguments()).forEach(argument -> follow(argument, where));
        } else if (type instanceof GenericArrayType array) {
            follow(array.getGenericComponentType(), where);
        } else if (type instanceof WildcardType wildcard) {
            Arrays.stream(wildcard.getUpperBounds()).forEach(bound -> follow(bound, where));
        }
    }

    private void followClass(Class<?> type, String where) {
        boolean simple = type.isPrimitive() || type == String.class || type == Integer.class || type == Long.class;
        if (simple || outside.stream().anyMatch(each -> each.isAssignableFrom(type))) {
            return;
        }
        if (implementations.containsKey(type)) {
            implementations.getOrDefault(type, List.of()).forEach(each -> followClass(each, where));
        } else if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses())
                    .sorted(Comparator.comparing(Class::getName))
                    .forEach(each -> followClass(each, where));
        } else if (type == List.class) {
            found.addAll(
                    List.of(ArrayList.class, List.of().getClass(), List.of(1).getClass()));
        } else if (COLLECTIONS.contains(type) || type.isEnum()) {
            found.add(type);
        } else if (type.isArray()) {
            found.add(type);
            followClass(type.getComponentType(), where);
        } else if (!type.getName().startsWith("java.") && Modifier.isFinal(type.getModifiers())) {
            if (found.add(type)) {
                followFields(type);
            }
        } else {
            throw new IllegalStateException(where + " may hold any " + type.getName() + ", which cannot be saved");
        }
    }

    private void followFields(Class<?> type) {
        structure.append(type.getName()).append('\n');
        Field[] fields = type.getDeclaredFields();
        Arrays.sort(fields, Comparator.comparing(Field::getName));
        for (Field field : fields) {
            if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                structure
                        .append("  ")
                        .append(field.getName())
                        .append(' ')
                        .append(field.getGenericType().getTypeName())
                        .append('\n');
                follow(field.getGenericType(), type.getName() + "." + field.getName());
            }
        }
    }
}
