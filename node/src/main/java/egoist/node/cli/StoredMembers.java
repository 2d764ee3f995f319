package egoist.node.cli;

import egoist.node.identity.GlobalId;
import egoist.node.view.Member;
import egoist.node.wire.NodeRecord;
import egoist.node.wire.Records;
import egoist.node.wire.SignedRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the members that a node has stored in its data directory. Signatures are not verified, so use the result only
 * for warnings.
 */
final class StoredMembers {
    private StoredMembers() {}

    /** Returns the members; none if the node has not run yet, or if its files cannot be read. */
    static List<Member> in(Path dataDirectory) {
        List<Member> members = new ArrayList<>();
        try (InputStream in = Files.newInputStream(dataDirectory.resolve("nodes"))) {
            for (SignedRecord signed : Records.parseFrom(in).getRecordsList()) {
                NodeRecord record = NodeRecord.parseFrom(signed.getPayload());
                if (!record.getRoster()) {
                    String id =
                            GlobalId.ofKey(record.getPublicKey().toByteArray()).toString();
                    members.add(new Member(id, record.getName(), "", Member.State.ALIVE, false, -1, -1, "none"));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            return List.of();
        }
        return members;
    }
}
