package egoist.node.monitor;

import egoist.config.Nearest;
import egoist.node.address.NameMatching;
import egoist.node.stream.rule.Forward;
import egoist.node.stream.rule.Protocol;
import egoist.node.stream.rule.StreamRules;
import egoist.node.stream.rule.TopicRules;
import egoist.node.view.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Warns about likely mistakes in a node's settings, such as {@code expose}, {@code forward} and {@code relay}, that
 * refer to other members by name or id. It reports a name that matches no known member, and an abbreviated node id that
 * is short enough to match the wrong member. It also reports a forwarded port that the node's SOCKS proxy already uses.
 */
public final class RuleWarnings {
    private RuleWarnings() {}

    /** A name or id prefix, and the setting that contains it. */
    private record Word(String text, String rule) {}

    /**
     * Returns a warning for each name that matches no member, each short id prefix, and each forward on the proxy's
     * port.
     *
     * @param problem returns the reason why a name or id prefix matches no member, if it does not
     */
    public static List<String> of(StreamRules rules, List<Member> members, Function<String, Optional<String>> problem) {
        List<String> warnings = about(words(rules), members, problem);
        for (Forward forward : rules.forwardedPorts(Protocol.TCP)) {
            if (forward.listen().equals(rules.socks())) {
                warnings.add("forward " + forward.listen() + " has no effect, because 'socks' uses the same port");
            }
        }
        return warnings;
    }

    /**
     * Returns a warning for each publisher named in the topic settings that matches no member or is a short id prefix.
     */
    public static List<String> of(TopicRules rules, List<Member> members, Function<String, Optional<String>> problem) {
        List<Word> words = new ArrayList<>();
        rules.sources()
                .forEach((topic, from) -> from.members().forEach(text -> words.add(new Word(text, "topic " + topic))));
        return about(words, members, problem);
    }

    private static List<String> about(
            List<Word> words, List<Member> members, Function<String, Optional<String>> problem) {
        List<String> warnings = new ArrayList<>();
        for (Word word : words) {
            String start = "'" + word.text + "' in " + word.rule;
            problem.apply(word.text).ifPresent(why -> warnings.add(start + ": " + why));
            if (NameMatching.looksLikeId(word.text)
                    && word.text.length() < NameMatching.SAFE_DIGITS
                    && members.stream().noneMatch(member -> NameMatching.same(member.name(), word.text))) {
                warnings.add(start + " is a short id prefix, unless a member has that name: it is pinned to the first"
                        + " member whose id starts with it; write at least " + NameMatching.SAFE_DIGITS + " digits");
            }
        }
        return warnings;
    }

    /** Returns a warning if no member has that name or id prefix. Used when there is no running node to resolve it. */
    public static Optional<String> unknown(String word, List<Member> members) {
        if (members.stream()
                .anyMatch(one -> NameMatching.same(one.name(), word) || NameMatching.isPrefix(word, one.id()))) {
            return Optional.empty();
        }
        return Optional.of("this node has met no member of that name or id"
                + Nearest.clause(word, members.stream().map(Member::name).toList()));
    }

    private static List<Word> words(StreamRules rules) {
        List<Word> words = new ArrayList<>();
        rules.expose()
                .forEach(one ->
                        one.to().members().forEach(text -> words.add(new Word(text, "expose " + one.serviceText()))));
        for (Forward one : rules.forward()) {
            one.targets().forEach(target -> words.add(new Word(target.member(), "forward " + one.listenText())));
            if (one.via() != null && !one.followsLinks()) {
                words.add(new Word(one.via(), "forward " + one.listenText()));
            }
        }
        rules.relay().members().forEach(text -> words.add(new Word(text, "relay")));
        rules.allowTests().members().forEach(text -> words.add(new Word(text, "allow-tests")));
        return words;
    }
}
