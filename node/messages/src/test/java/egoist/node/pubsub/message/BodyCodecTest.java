package egoist.node.pubsub.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.topic.Topics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BodyCodecTest {
    @Test
    void plainMessagesHaveTheEncodingOfVersion04() {
        ByteString x = ByteString.copyFromUtf8("x");
        Body body = Bodies.of(List.of(new Body.Entry("a", 7, x), new Body.Entry("a", 8, x)));
        assertEquals(
                "020161070178000178", HexFormat.of().formatHex(body.encode().toByteArray()));
    }

    @Test
    void everyFormOfEntrySurvivesWithinItsBound() throws IOException {
        List<Body.Entry> entries = new ArrayList<>();
        for (String topic : List.of("a", "a".repeat(64), "egoist/0.5", "/", "温".repeat(341))) {
            for (int size : new int[] {0, 1, 2, 3, Body.MAX_ATTRIBUTES}) {
                byte[] bytes = new byte[size];
                Arrays.fill(bytes, (byte) -2);
                ByteString content = ByteString.copyFrom(bytes);
                entries.add(new Body.Entry(Body.Kind.MESSAGE, topic, entries.size() + 1, content, 0, content));
                for (Body.Kind kind : Body.Kind.values()) {
                    entries.add(new Body.Entry(kind, topic, Long.MAX_VALUE, content, Body.MAX_STAMP, content));
                }
            }
        }
        assertSurvives(Bodies.of(entries));
        entries.add(new Body.Entry("a b", 1, ByteString.copyFrom(new byte[Topics.MAX_MESSAGE_BYTES])));
        for (Body.Entry entry : entries) {
            Body body = Bodies.of(List.of(entry));
            assertSurvives(body);
            assertTrue(body.encode().size() <= 1 + entry.maxEncodedBytes());
        }
    }

    private static void assertSurvives(Body body) throws IOException {
        assertEquals(body, Body.decode(body.encode(), body.count()));
    }
}
