package egoist.protocol.policy.runtime;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The base type for decorators of a {@linkplain WiringPolicy neighbour selection policy}, such as one that adds a limit
 * on links. Every method delegates to the wrapped policy, so a decorator overrides only the methods that it changes.
 * This type is an interface and not an abstract class, so that a decorator can be a Java record.
 *
 * <p>{@link #chooseFirst} is the one method that does not delegate, because most decorators change the problem, and the
 * path sums would not fit it.
 */
public interface PolicyDecorator extends PolicyHooks, PolicyHints, Decision.Maker {
    /** Returns the wrapped policy. */
    WiringPolicy policy();

    /** Returns a wrapper with the same settings around another policy. */
    WiringPolicy around(WiringPolicy other);

    /** Returns the policy inside all wrappers. */
    static WiringPolicy unwrap(WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? unwrap(wrapper.policy()) : policy;
    }

    /** Applies a change to the policy inside all wrappers, and keeps the wrappers. */
    static WiringPolicy mapInner(WiringPolicy policy, UnaryOperator<WiringPolicy> change) {
        return policy instanceof PolicyDecorator wrapper
                ? wrapper.rewrapped(mapInner(wrapper.policy(), change))
                : change.apply(policy);
    }

    /** Returns the policy without the wrappers that test the link limits of other peers. */
    static WiringPolicy unlimited(WiringPolicy policy) {
        return policy instanceof PolicyDecorator wrapper ? wrapper.withoutLimit() : policy;
    }

    /** Returns this policy as {@link #unlimited} defines it. */
    default WiringPolicy withoutLimit() {
        return rewrapped(unlimited(policy()));
    }

    @SuppressWarnings("ReferenceEquality") // A wrapper may hold buffers or processes, so it is copied only if needed.
    private WiringPolicy rewrapped(WiringPolicy other) {
        return other == policy() ? this : around(other);
    }

    // Questions that one kind of wrapper answers. The others pass them on.

    /** Returns the wrapper that holds the policy to its declared inputs, or null. */
    default @Nullable DeclaredPolicy declared() {
        return policy() instanceof PolicyDecorator inner ? inner.declared() : null;
    }

    /** Returns the wrapper that checks the decisions of a user's program, or null. */
    default @Nullable PolicyDecorator checked() {
        return policy() instanceof PolicyDecorator inner ? inner.checked() : null;
    }

    /** Returns the control traffic that a peer may send in kbit/s, or 0 for no limit. */
    default double kbps() {
        return Budgeted.kbpsOf(policy());
    }

    /** Returns the number of incoming links that a peer accepts for each link that it opens, or 0 for no limit. */
    default double inLinks() {
        return policy() instanceof PolicyDecorator inner ? inner.inLinks() : 0;
    }

    /** Returns whether the user has turned the ring on or off. */
    default boolean setsRing() {
        return RingSetting.isSet(policy());
    }

    /** Returns the validation time that is added to each link's delay. */
    default int hopMicros() {
        return CountedHops.microsOf(policy());
    }

    /** A wrapper that overrides {@link #choose} must override this method too. */
    @Override
    default Decision decide(WiringProblem problem) {
        return Decision.of(policy(), problem);
    }

    @Override
    default boolean talks() {
        return PolicyMessaging.isUsedBy(policy());
    }

    @Override
    default Wiring choose(WiringProblem problem) {
        return policy().choose(problem);
    }

    @Override
    default Memory remember(WiringProblem problem, Wiring chosen) {
        return policy().remember(problem, chosen);
    }

    @Override
    default Reads reads(int degree) {
        return policy().reads(degree);
    }

    @Override
    default @Nullable InLinkRule inLinkRule() {
        return policy().inLinkRule();
    }

    @Override
    default boolean drawsLots() {
        return PolicyHints.of(policy()).drawsLots();
    }

    @Override
    default boolean explores() {
        return PolicyHints.of(policy()).explores();
    }

    @Override
    default boolean remembers() {
        return PolicyHints.of(policy()).remembers();
    }

    @Override
    default boolean acceptsLinks(int peer) {
        return PolicyHooks.acceptsLinks(policy(), peer);
    }

    @Override
    default Connectivity connectivity() {
        return policy().connectivity();
    }

    @Override
    default LinkUse linkUse() {
        return policy().linkUse();
    }

    @Override
    default boolean followsMembershipAlone() {
        return PolicyHints.of(policy()).followsMembershipAlone();
    }

    @Override
    default int mostRelays() {
        return policy().mostRelays();
    }

    @Override
    default int degree(int configured, int members) {
        return policy().degree(configured, members);
    }

    @Override
    default int degree(int configured, int members, int peer) {
        return policy().degree(configured, members, peer);
    }

    @Override
    default int mostLinks(int degree) {
        return policy().mostLinks(degree);
    }

    @Override
    default int mostInLinks(int degree) {
        return policy().mostInLinks(degree);
    }

    @Override
    default Optional<String> degreeWarning(int degree) {
        return policy().degreeWarning(degree);
    }

    @Override
    default void admit(int peers, int degree) {
        policy().admit(peers, degree);
    }

    @Override
    default WiringPolicy withAllCosts(IntBinaryOperator costs) {
        return rewrapped(PolicyHooks.withAllCosts(policy(), costs));
    }

    @Override
    default WiringPolicy withWeightedSources() {
        return rewrapped(PolicyHooks.withWeightedSources(policy()));
    }

    @Override
    default WiringPolicy pulling() {
        return rewrapped(PolicyHooks.pulling(policy()));
    }

    @Override
    default WiringPolicy forPeer(int peer) {
        return rewrapped(PolicyHooks.forPeer(policy(), peer));
    }

    @Override
    default boolean looksUpCandidates() {
        return PolicyHints.of(policy()).looksUpCandidates();
    }

    @Override
    default int bytesPerLink(int epochs) {
        return PolicyHints.of(policy()).bytesPerLink(epochs);
    }

    @Override
    default boolean weighted() {
        return PolicyHints.of(policy()).weighted();
    }

    @Override
    default boolean readsFewCosts() {
        return PolicyHints.of(policy()).readsFewCosts();
    }

    @Override
    default boolean anyPart(Predicate<WiringPolicy> test) {
        return PolicyHooks.anyPart(policy(), test);
    }
}
