package egoist.node.stream;

import egoist.config.Nearest;
import egoist.node.address.NameAdvice;
import egoist.node.address.NameMatching;
import egoist.node.identity.GlobalId;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.Exposure;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Protocol;
import egoist.node.stream.rule.SourceNames;
import egoist.node.stream.rule.StreamRules;
import egoist.node.view.Member;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the text that names a member in a node's settings or in a SOCKS request. This text, called a <em>word</em>,
 * is either a name or the first digits of an id. A word refers to at most one member. The following rules are tried in
 * order, and the first that matches is used:
 *
 * <ol>
 *   <li>A full id refers to the member with that id.
 *   <li>A name that a certificate authority has certified refers to the certificate's holder.
 *   <li>A word that was resolved before is <em>pinned</em>: it keeps referring to the same member until the operator
 *       removes the pin. The pin also covers other spellings, such as upper case.
 *   <li>A name that a member has chosen for itself refers to that member.
 *   <li>The first digits of an id refer to the member with that id.
 * </ol>
 *
 * <p>Without a certificate authority, members choose their own names, so a member could take the first digits of
 * another member's id as its name. A word that matches one member's name and another member's id may therefore be
 * rejected as ambiguous, despite the order above. {@link #find} gives the conditions.
 */
final class MemberNames implements SourceNames {
    private final Supplier<List<Member>> members;
    private final Function<GlobalId, @Nullable String> certified;
    private final NameMemory pins;
    private final Supplier<List<String>> recorded;
    /** The members whose pins the operator has removed. They are pinned again only while they are alive. */
    private final Set<GlobalId> released = new HashSet<>();

    /**
     * Creates a resolver.
     *
     * @param certified returns the name in a member's certificate, or null in an overlay without an authority
     * @param recorded supplies the names in the members' stored records. After a restart, an unreachable member is
     *     known only from its record.
     */
    MemberNames(
            Supplier<List<Member>> members,
            Function<GlobalId, @Nullable String> certified,
            NameMemory pins,
            Supplier<List<String>> recorded) {
        this.recorded = recorded;
        this.members = members;
        this.certified = certified;
        this.pins = pins;
    }

    /**
     * Returns the member that a name or id prefix refers to, which may be this node, and remembers (pins) that choice
     * for later uses.
     *
     * <p>A word that matches one member's uncertified name and another member's id is rejected in two cases. Either the
     * word is not pinned and has at least {@link NameMatching#SAFE_DIGITS} characters, or it is shorter and was pinned
     * as an id prefix.
     */
    GlobalId find(String word) throws StreamFailure {
        GlobalId found = resolveAndPin(word);
        pins.trySave();
        return found;
    }

    private synchronized GlobalId resolveAndPin(String word) throws StreamFailure {
        GlobalId found = resolve(word);
        pin(word, found);
        return found;
    }

    /** Returns whether a name or id prefix in a rule refers to that member. */
    boolean isCalled(GlobalId id, String word) {
        boolean called = isCalled(id, word, members);
        pins.trySave();
        return called;
    }

    private synchronized boolean isCalled(GlobalId id, String word, Supplier<List<Member>> among) {
        if (isWholeId(word)) {
            return NameMatching.isPrefix(word, id.toString());
        }
        try {
            GlobalId found = resolve(word, among.get());
            // Pin the word also when checking another member. A name like db01 is pinned even to a failed member,
            // because it would be read as an id prefix once its owner has left.
            if (found.equals(id) || NameMatching.looksLikeId(word) || isAlive(found)) {
                pin(word, found);
            }
            return found.equals(id);
        } catch (StreamFailure e) {
            return false;
        }
    }

    /**
     * Pins each word of the rules that refers to a live member and is not pinned yet. Waiting for a word's first use
     * would leave it to whichever member of that name connects first.
     */
    void bind(StreamRules rules) {
        Set<String> words = new LinkedHashSet<>(rules.relay().members());
        rules.expose().forEach(one -> words.addAll(one.to().members()));
        rules.forward().forEach(one -> one.targets().forEach(target -> words.add(target.member())));
        rules.forward().stream()
                .filter(one -> !one.followsLinks())
                .map(Forward::via)
                .filter(Objects::nonNull)
                .forEach(words::add);
        words.addAll(rules.allowTests().members());
        bind(words);
    }

    /** Pins each of the words that refers to a live member and is not pinned yet. */
    void bind(Set<String> words) {
        pinLive(words);
        pins.trySave();
    }

    private synchronized void pinLive(Set<String> words) {
        for (String word : words) {
            try {
                if (!isWholeId(word) && pinned(word) == null && isAlive(resolve(word))) {
                    resolveAndPin(word);
                }
            } catch (StreamFailure e) {
                // The word refers to no member yet, which the check of the rules reports.
            }
        }
    }

    /**
     * Returns what to do if another live member has the name that a word is pinned to, and so may have replaced the
     * pinned member; otherwise empty.
     */
    synchronized Optional<String> replacement(String word) {
        try {
            GlobalId pinned = pinned(word);
            return pinned == null || isCertified(pinned)
                    ? Optional.empty()
                    : named(members.get(), word).stream()
                            .filter(member -> member.state() == Member.State.ALIVE
                                    && !id(member).equals(pinned))
                            .findFirst()
                            .map(member -> advice("node " + id(member).brief() + " calls itself ", word, pinned));
        } catch (StreamFailure e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the text for refusing a member: {@link NameAdvice#TAKEN} if its name is pinned to another member,
     * otherwise empty. The text does not depend on the service, so it does not reveal which services exist.
     */
    synchronized String refusalText(GlobalId id) {
        try {
            GlobalId owner = isCertified(id) ? null : pinned(name(id));
            return owner == null || owner.equals(id) ? "" : NameAdvice.TAKEN;
        } catch (StreamFailure e) {
            return "";
        }
    }

    /** Returns whether a member is among those that a rule applies to. */
    boolean admits(Audience audience, GlobalId id) {
        return audience.admits(word -> isCalled(id, word));
    }

    /**
     * A message can arrive before its source is listed as a member, or after the source has left. A new pin is saved
     * later, so that no message waits for the disk.
     */
    @Override
    public boolean admitsSource(Audience audience, GlobalId source, String claimed) {
        return audience.admits(word -> isCalled(source, word, () -> membersWith(source, claimed)));
    }

    @Override
    public void save() {
        pins.trySave();
    }

    @Override
    public String sourceName(GlobalId source, String claimed) {
        String name = Objects.requireNonNullElse(certified.apply(source), claimed);
        return !name.isEmpty() && isCalled(source, name, () -> membersWith(source, claimed)) ? name : source.toString();
    }

    /**
     * Returns the members, including the source of a message. A source that is not known to be alive is listed as
     * failed, so that a live member with the same name has precedence.
     */
    private List<Member> membersWith(GlobalId source, String claimed) {
        String digits = source.toString();
        Member.State state = isAlive(source) ? Member.State.ALIVE : Member.State.FAILED;
        return Stream.concat(
                        members.get().stream().filter(member -> !member.id().equals(digits)),
                        Stream.of(new Member(digits, claimed, "", state, false, -1, -1, "none")))
                .toList();
    }

    /** Returns the TCP service with that number if it is exposed to that member. */
    Optional<Exposure> exposure(StreamRules rules, GlobalId id, int service) {
        return exposure(rules, id, Protocol.TCP, service);
    }

    /** Returns the service with that protocol and number if it is exposed to that member. */
    Optional<Exposure> exposure(StreamRules rules, GlobalId id, Protocol protocol, int service) {
        return rules.exposure(protocol, service).filter(one -> admits(one.to(), id));
    }

    /**
     * Returns the reason why a name or id prefix currently refers to no member, or to one that seems to have been
     * replaced; otherwise empty. Does not remember the result for later uses.
     */
    synchronized Optional<String> problem(String word) {
        try {
            return isAlive(resolve(word)) ? Optional.empty() : replacement(word);
        } catch (StreamFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the live member that a name or id prefix refers to, without remembering it for later uses. */
    synchronized Optional<GlobalId> alive(String word) {
        try {
            return Optional.of(resolve(word)).filter(this::isAlive);
        } catch (StreamFailure e) {
            return Optional.empty();
        }
    }

    /** Returns whether a name or id prefix refers to a member that the failure detector has declared failed. */
    synchronized boolean hasFailed(String word) {
        try {
            String id = resolve(word).toString();
            return members.get().stream()
                    .anyMatch(member ->
                            member.state() == Member.State.FAILED && member.id().equals(id));
        } catch (StreamFailure e) {
            return false;
        }
    }

    /** Returns a member's name; empty if it is unknown. */
    String name(GlobalId id) {
        String digits = id.toString();
        return members.get().stream()
                .filter(member -> member.id().equals(digits))
                .map(this::name)
                .findFirst()
                .orElse("");
    }

    /** Returns a member's name if that name resolves to this member, otherwise its id. */
    String verifiedName(GlobalId id) {
        String name = name(id);
        return !name.isEmpty() && isCalled(id, name) ? name : id.toString();
    }

    /**
     * Forgets which member a name or id prefix referred to at its first use. Returns false if nothing was remembered.
     */
    boolean forget(String word) throws IOException {
        boolean known = release(word);
        pins.save();
        return known;
    }

    private synchronized boolean release(String word) throws IOException {
        GlobalId owner = pins.get(word);
        if (owner != null) {
            released.add(owner);
        }
        return pins.forget(word);
    }

    private GlobalId resolve(String word) throws StreamFailure {
        return resolve(word, members.get());
    }

    private GlobalId resolve(String word, List<Member> all) throws StreamFailure {
        // Include members that this node considers failed, because a relay may still reach them.
        List<Member> present = all.stream()
                .filter(member -> member.state() == Member.State.ALIVE || member.state() == Member.State.FAILED)
                .toList();
        List<Member> byPrefix = withPrefix(present, word);
        List<Member> named = isWholeId(word) ? List.of() : named(present, word);
        if (!named.isEmpty() && isCertified(id(named.get(0)))) {
            return only(preferred(named, word), word);
        }
        GlobalId pinned = pinned(word);
        if (pinned != null) {
            return checkPin(word, pinned, named, byPrefix);
        }
        if (!named.isEmpty()) {
            GlobalId found = only(preferred(named, word), word);
            // A name this long does not match the start of another member's id by chance. If it does match, reject the
            // name as ambiguous.
            if (word.length() >= NameMatching.SAFE_DIGITS) {
                for (Member other : withPrefix(all, word)) {
                    if (!id(other).equals(found)) {
                        throw nameOrPrefix(word, found, id(other));
                    }
                }
            }
            return found;
        }
        if (!byPrefix.isEmpty()) {
            return only(byPrefix, word);
        }
        List<String> names = Stream.concat(all.stream().map(this::name), recorded.get().stream())
                .toList();
        // A node that has not joined yet cannot distinguish a misspelling from a name that it does not know.
        String hint = all.stream().allMatch(Member::self) ? "" : Nearest.clause(word, names);
        throw names.stream().anyMatch(name -> NameMatching.same(name, word))
                ? absent(word)
                : new StreamFailure(StreamFailure.Reason.UNKNOWN_MEMBER, "no member is called " + word + hint);
    }

    /**
     * Returns the member that a name or id prefix referred to at its first use. Throws if the text no longer matches
     * that member.
     */
    private static GlobalId checkPin(String word, GlobalId pinned, List<Member> named, List<Member> byPrefix)
            throws StreamFailure {
        if (contains(named, pinned)) {
            return pinned;
        }
        if (contains(byPrefix, pinned)) {
            // A short text that was first taken as an id prefix may have been meant as the name of a member that had
            // not joined yet.
            if (!named.isEmpty() && word.length() < NameMatching.SAFE_DIGITS) {
                throw nameOrPrefix(word, id(named.get(0)), pinned);
            }
            return pinned;
        }
        if (named.isEmpty() && byPrefix.isEmpty()) {
            throw absent(word);
        }
        String claim = named.isEmpty()
                ? "the id of node " + id(byPrefix.get(0)).brief() + " starts with "
                : "node " + id(named.get(0)).brief() + " calls itself ";
        throw new StreamFailure(StreamFailure.Reason.ANOTHER_MEMBER, advice(claim, word, pinned));
    }

    private static String advice(String claim, String word, GlobalId pinned) {
        return claim + word + ", which was " + pinned.brief() + " before; if that is right, run "
                + NameAdvice.forget(word) + " on this machine";
    }

    boolean isAlive(GlobalId id) {
        String digits = id.toString();
        return members.get().stream()
                .anyMatch(member ->
                        member.state() == Member.State.ALIVE && member.id().equals(digits));
    }

    private void pin(String word, GlobalId id) {
        try {
            if (isWholeId(word)) {
                return;
            }
            if (isCertified(id)) {
                // With a certificate authority, the certificates decide which member has a name. The name is
                // remembered only so that it is never read as a prefix of another member's id.
                if (NameMatching.looksLikeId(word) && !id.equals(pins.get(word))) {
                    pins.remember(word, id);
                }
            } else if (pins.get(word) == null && (!released.contains(id) || isAlive(id))) {
                pinSpellings(word, id);
            }
        } catch (IOException e) {
            // The file of pins cannot be read, which resolving the word reports.
        }
    }

    /**
     * Remembers which member a name or id prefix refers to. If other live members have names that differ only in case
     * or encoding, each of those exact spellings is remembered for its own member.
     */
    private void pinSpellings(String word, GlobalId id) throws IOException {
        List<Member> named = named(members.get(), word);
        pins.remember(contains(named, id) ? name(id) : word, id);
        for (Member other : named) {
            if (other.state() == Member.State.ALIVE && !pins.hasSpelling(other.name())) {
                pins.remember(other.name(), id(other));
            }
        }
    }

    private @Nullable GlobalId pinned(String word) throws StreamFailure {
        try {
            return isWholeId(word) ? null : pins.get(word);
        } catch (IOException e) {
            throw new StreamFailure(StreamFailure.Reason.UNKNOWN_MEMBER, String.valueOf(e.getMessage()));
        }
    }

    private boolean isCertified(GlobalId id) {
        return certified.apply(id) != null;
    }

    private String name(Member member) {
        String proved = certified.apply(id(member));
        return proved == null ? member.name() : proved;
    }

    private List<Member> named(List<Member> among, String word) {
        String key = NameMatching.key(word);
        return among.stream()
                .filter(member ->
                        !key.isEmpty() && NameMatching.key(name(member)).equals(key))
                .toList();
    }

    /**
     * Narrows members with matching names to those with the exact spelling, and then to the live ones. Skips a step
     * that would leave none.
     */
    private List<Member> preferred(List<Member> named, String word) {
        List<Member> exact =
                named.stream().filter(member -> name(member).equals(word)).toList();
        List<Member> spelled = exact.isEmpty() ? named : exact;
        List<Member> alive = spelled.stream()
                .filter(member -> member.state() == Member.State.ALIVE)
                .toList();
        return alive.isEmpty() ? spelled : alive;
    }

    private static List<Member> withPrefix(List<Member> among, String word) {
        return among.stream()
                .filter(member -> NameMatching.isPrefix(word, member.id()))
                .toList();
    }

    private static boolean isWholeId(String word) {
        return word.length() == NameMatching.ID_DIGITS && NameMatching.looksLikeId(word);
    }

    private static boolean contains(List<Member> among, GlobalId id) {
        return among.stream().anyMatch(member -> id(member).equals(id));
    }

    private static GlobalId id(Member member) {
        return GlobalId.parse(member.id());
    }

    private static GlobalId only(List<Member> meant, String word) throws StreamFailure {
        if (meant.size() > 1) {
            throw new StreamFailure(
                    StreamFailure.Reason.AMBIGUOUS_NAME,
                    meant.size() + " members match " + word + ": name one by its id, like "
                            + meant.get(0).id());
        }
        return id(meant.get(0));
    }

    private static StreamFailure nameOrPrefix(String word, GlobalId named, GlobalId byPrefix) {
        return new StreamFailure(
                StreamFailure.Reason.AMBIGUOUS_NAME,
                word + " is the name of node " + named + " and the start of the id " + byPrefix
                        + ", so it means neither; write the whole id");
    }

    private static StreamFailure absent(String word) {
        return new StreamFailure(
                StreamFailure.Reason.UNKNOWN_MEMBER,
                "no member is called " + word + " now: it has left, or is out of reach");
    }
}
