package egoist.program;

import egoist.config.InvalidProgramException;
import egoist.config.Nearest;
import egoist.protocol.parameter.RefusalException;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class to use in a Java source file or jar that a user supplies, for example as a neighbour selection
 * policy. It takes the class that the user names, or else the only class that implements the required interface. Each
 * file gets its own class loader.
 */
final class ClassChoice {
    private ClassChoice() {}

    /**
     * Loads the classes of one source file, and those of jars. They take precedence over Egoist's own libraries, which
     * may have another version, or only the parts that Egoist uses.
     */
    private static final class Loader extends URLClassLoader {
        /** Egoist exchanges objects of these packages with a program, or shares its log, so both need the same classes. */
        private static final List<String> SHARED = List.of("egoist.", "org.jgrapht.", "org.jheaps.", "org.slf4j.");

        private static final String SERVICES = "META-INF/services/";

        private final Map<String, byte[]> classes;

        Loader(Map<String, byte[]> classes, List<Path> jars, ClassLoader parent) {
            super(RefusalException.USER_CODE, urls(jars), parent);
            this.classes = classes;
        }

        private static URL[] urls(List<Path> jars) {
            URL[] urls = new URL[jars.size()];
            for (int i = 0; i < urls.length; i++) {
                try {
                    urls[i] = jars.get(i).toUri().toURL();
                } catch (MalformedURLException e) {
                    throw new RefusalException("invalid jar path: " + jars.get(i), e);
                }
            }
            return urls;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!isOwn(name.replace('.', '/') + ".class")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }

        @Override
        public @Nullable URL getResource(String path) {
            return isOwn(path) ? findResource(path) : super.getResource(path);
        }

        /** Egoist's providers of a service implement its own copy of the interface, and so do not fit that of the jars. */
        @Override
        public Enumeration<URL> getResources(String path) throws IOException {
            List<URL> all = Collections.list(findResources(path));
            if (!path.startsWith(SERVICES)
                    || !isOwn(path.substring(SERVICES.length()).replace('.', '/') + ".class")) {
                all.addAll(Collections.list(getParent().getResources(path)));
            }
            return Collections.enumeration(all);
        }

        /** JDBC searches for drivers only once in a process, which may have been before these jars were opened. */
        void registerDrivers() {
            if (findResource(SERVICES + "java.sql.Driver") == null) {
                return;
            }
            try {
                for (ServiceLoader.Provider<Driver> driver :
                        ServiceLoader.load(Driver.class, this).stream().toList()) {
                    if (driver.type().getClassLoader() == this) {
                        ProgramContext.of(driver.type()).run(driver::get);
                    }
                }
            } catch (ServiceConfigurationError | LinkageError e) {
                // As on a class path, a broken driver fails only the code that asks for it.
            }
        }

        /** Returns whether a file comes from the jars. Old ones may hold copies of the JDK's classes, which do not count. */
        private boolean isOwn(String path) {
            return SHARED.stream().noneMatch(path.replace('/', '.')::startsWith)
                    && findResource(path) != null
                    && getPlatformClassLoader().getResource(path) == null;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] bytes = classes.get(name);
            return bytes == null ? super.findClass(name) : defineClass(name, bytes, 0, bytes.length);
        }
    }

    /**
     * Selects a class from a compiled source file.
     *
     * @param wanted the interface that the class must implement
     * @param type the name of the class, or empty if only one class qualifies
     */
    static Class<?> compiled(String file, Map<String, byte[]> classes, List<Path> jars, Class<?> wanted, String type) {
        Loader loader = new Loader(classes, jars, wanted.getClassLoader());
        loader.registerDrivers();
        List<Class<?>> found = new ArrayList<>();
        try {
            for (String name : classes.keySet()) {
                found.add(loader.loadClass(name));
            }
        } catch (ClassNotFoundException | LinkageError e) {
            throw new InvalidProgramException(file + ": " + e);
        }
        return only(file, found, wanted, type, "no class in it implements " + wanted.getName());
    }

    /** Selects a class from a jar, by name or from the services that the jar declares. */
    static Class<?> packed(String file, List<Path> jars, Class<?> wanted, String type) {
        Loader loader = new Loader(Map.of(), jars, wanted.getClassLoader());
        loader.registerDrivers();
        String none = "it lists no class in META-INF/services/" + wanted.getName()
                + "; list it there, or name it with 'class'";
        try {
            if (!type.isEmpty()) {
                Class<?> named = loader.loadClass(type);
                if (wanted.isAssignableFrom(named)) {
                    return named;
                }
                throw new InvalidProgramException(file + ": " + type + " does not implement " + wanted.getName());
            }
            List<Class<?>> found = ServiceLoader.load(wanted, loader).stream()
                    .<Class<?>>map(ServiceLoader.Provider::type)
                    .filter(each -> each.getClassLoader() == loader)
                    .collect(Collectors.toList());
            return only(file, found, wanted, type, none);
        } catch (ClassNotFoundException e) {
            throw new InvalidProgramException(file + ": there is no class " + type + " in it");
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new InvalidProgramException(file + ": " + e.getMessage());
        }
    }

    private static Class<?> only(String file, List<Class<?>> found, Class<?> wanted, String type, String none) {
        found.removeIf(each -> !wanted.isAssignableFrom(each)
                || Modifier.isAbstract(each.getModifiers())
                || each.isAnonymousClass()
                || each.isLocalClass());
        List<String> names = found.stream().map(Class::getName).toList();
        if (!type.isEmpty()) {
            return found.stream()
                    .filter(each -> each.getName().equals(type))
                    .findFirst()
                    .orElseThrow(() -> new InvalidProgramException(file + ": there is no class " + type + " in it"
                            + Nearest.of(type, names)
                                    .map(near -> "; did you mean " + near + "?")
                                    .orElse("; there are " + String.join(", ", names))));
        }
        if (found.size() > 1) {
            found.removeIf(each -> !Modifier.isPublic(each.getModifiers()));
        }
        if (found.size() != 1) {
            throw new InvalidProgramException(file + ": "
                    + (names.isEmpty()
                            ? none
                            : "it has several, " + String.join(", ", names) + "; name one with 'class'"));
        }
        return found.get(0);
    }
}
