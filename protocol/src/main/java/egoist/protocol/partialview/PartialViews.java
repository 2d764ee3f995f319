package egoist.protocol.partialview;

import egoist.protocol.Environment;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PartialViewNeeds;
import egoist.protocol.PeerConfig;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.MessageCodec;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.Budgeted;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.FixedLinks;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.PolicyMessaging;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Creates the peers that know only a sample of the overlay ({@code view: partial}). Some policies and
 * settings cannot work on such peers, for example a policy that needs a list of all members. This class also detects
 * those cases, and returns an explanation for the user.
 */
public final class PartialViews {
    private static final Set<Input> READ_WITHOUT_UPKEEP = Set.of(Input.TIME, Input.KEYS, Input.GROUPS, Input.LINK_AGES);

    private PartialViews() {}

    /** Returns a {@link PartialPeer}, or a {@link BarePeer} if the configuration has no upkeep. */
    public static OverlayPeer newPeer(
            int id, PeerConfig config, Environment environment, RandomGenerator random, Workspace workspace) {
        return config.viewing().hasUpkeep()
                ? new PartialPeer(id, config, environment, random, workspace)
                : new BarePeer(id, config, environment, random);
    }

    /** Returns why a policy cannot run with {@code upkeep: none}, as a sentence; empty if it can. */
    public static Optional<String> needOfUpkeep(WiringPolicy policy, int degree) {
        if (!PolicyMessaging.isUsedBy(policy) && !(PolicyDecorator.unwrap(policy) instanceof FixedLinks)) {
            return Optional.of(
                    "it has no 'receive' (in Java, it is no TalkingPolicy), and only letters tell a peer about others");
        }
        if (policy.connectivity() == WiringPolicy.Connectivity.RING) {
            return Optional.of("it has the ring, which needs keep-alives; give it 'ring: false'");
        }
        if (policy.inLinkRule() != null) {
            return Optional.of("it has 'accept' (in Java, an inLinkRule), but no link is requested");
        }
        if (policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS) {
            return Optional.of("it uses links both ways, but their far ends do not know of them");
        }
        if (InLinkLimit.withPartialView(policy, degree) != InLinkLimit.NONE) {
            return Optional.of("it limits its links, but a peer does not know its in-links");
        }
        if (Budgeted.kbpsOf(policy) > 0) {
            return Optional.of("it has 'budget-kbps', which limits only searches");
        }
        return Stream.of(Input.values())
                .filter(DeclaredPolicy.declaration(policy, degree)::has)
                .filter(input -> !READ_WITHOUT_UPKEEP.contains(input))
                .findFirst()
                .map(input -> "it reads '" + input.label()
                        + "', but a peer knows only 'time', 'keys', 'groups' and 'link_ages'");
    }

    /** Returns why a policy cannot run, as text that continues its name; empty if it can. */
    public static Optional<String> refusal(WiringPolicy policy) {
        return PartialViewNeeds.refusal(policy);
    }

    /** Returns the traffic of a peer's shuffles and keep-alives in kbit/s, below which no budget can be kept. */
    public static double upkeepKbps(int links, long shuffleMicros, long keepAliveMicros) {
        // A peer sends one request in a period, and answers one on average.
        double shuffles = new Shuffle(0, true, new long[Shuffler.EXCHANGED - 1], 0).wireBytes()
                + new Shuffle(0, true, new long[Shuffler.EXCHANGED], 0).wireBytes();
        double keepAlives = (double) links * MessageCodec.wireBytes(new KeepAlive(true, 1));
        return 8_000 * (shuffles / shuffleMicros + (keepAliveMicros == 0 ? 0 : keepAlives / keepAliveMicros));
    }
}
