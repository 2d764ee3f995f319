package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that the style of the package {@code egoist} takes effect in the builders generated for another module. */
class RecordBuilderTest {
    @Test
    void aBuilderIsNotPublic() {
        assertFalse(Modifier.isPublic(NodeSettingsBuilder.class.getModifiers()));
    }

    /** NullAway checks the arguments of a builder against these annotations. */
    @Test
    void aBuilderDeclaresTheNullnessOfEachComponent() throws NoSuchMethodException {
        for (RecordComponent component : NodeSettings.class.getRecordComponents()) {
            Method setter = NodeSettingsBuilder.class.getMethod(component.getName(), component.getType());
            assertEquals(
                    component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                    setter.getAnnotatedParameterTypes()[0].isAnnotationPresent(Nullable.class),
                    component.getName());
        }
    }
}
