package egoist.node.pubsub.store;

import egoist.io.Shell;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Names a receiver that has not yet fetched its stored messages, and so keeps a node from deleting them. The receiver
 * is another node or a local persistent subscription. Warnings and errors use this record to tell the operator who is
 * filling the message database.
 *
 * @param name is safe to print. An MQTT client may have control characters in its id, which are percent-encoded here.
 * @param id tells it from all others of its kind, which the name of a member may not
 * @param maxBytes the limit for the part of the database that holds the messages
 */
public record StoreHolder(Kind kind, String name, String id, long bytes, long maxBytes) {
    /** The advice when there are too many sessions. */
    public static final String END_SOME =
            "see 'egoist node consumers', and end some, such as those that have been away for a day: egoist node consumers --end-away 24h";

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    public StoreHolder {
        name = printable(name);
    }

    private static String printable(String text) {
        return CONTROL.matcher(text)
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    /** What the name refers to. */
    public enum Kind {
        MEMBER("the member", "start it, or see 'egoist node consumers' there"),
        SESSION("the session", "start its subscriber"),
        MQTT_CLIENT("the MQTT client", "start it");

        private final String noun;
        private final String remedy;

        Kind(String noun, String remedy) {
            this.noun = noun;
            this.remedy = remedy;
        }

        /** Returns the name that users see. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the part of the store that the messages take. */
    public double share() {
        return (double) bytes / maxBytes;
    }

    /** Returns the word that means only this holder in {@code egoist node consumers --end}. */
    public String key() {
        return kind.label() + ":" + printable(id.replace("%", "%25"));
    }

    /** Names the holder and the remedies. */
    public String text() {
        return kind.noun + " '" + name + "' has yet to receive messages that take " + Math.round(100 * share())
                + " % of messages.store-size (" + (maxBytes >> 20) + " MiB); " + kind.remedy
                + ", or raise that setting, or give up those messages: egoist node consumers --end "
                + Shell.word(key());
    }
}
