package egoist.node.hosts;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A DNS server process that answers every query with the IPv4 addresses in a file, one per line, and stays silent
 * while the file is missing.
 */
final class NameServer {
    private static final int HEADER = 12;
    private static final int A = 1;

    private NameServer() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[1]);
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(arguments[0], 53))) {
            while (true) {
                DatagramPacket question = new DatagramPacket(new byte[600], 600);
                socket.receive(question);
                if (Files.exists(file)) {
                    byte[] answer = answer(question, Files.readAllLines(file, StandardCharsets.US_ASCII));
                    socket.send(new DatagramPacket(answer, answer.length, question.getSocketAddress()));
                }
            }
        }
    }

    private static byte[] answer(DatagramPacket question, List<String> addresses) throws IOException {
        byte[] bytes = question.getData();
        int end = HEADER;
        while (bytes[end] != 0) {
            end += 1 + bytes[end];
        }
        int type = ByteBuffer.wrap(bytes, end + 1, 2).getShort();
        List<String> told = type == A ? addresses : List.of();
        ByteBuffer answer = ByteBuffer.allocate(end + 5 + 16 * told.size())
                .put(bytes, 0, 2)
                .putShort((short) 0x8180)
                .putShort((short) 1)
                .putShort((short) told.size())
                .putInt(0)
                .put(bytes, HEADER, end + 5 - HEADER);
        for (String address : told) {
            answer.putShort((short) 0xc00c)
                    .putShort((short) A)
                    .putShort((short) 1)
                    .putInt(1)
                    .putShort((short) 4)
                    .put(InetAddress.getByName(address).getAddress());
        }
        return answer.array();
    }
}
