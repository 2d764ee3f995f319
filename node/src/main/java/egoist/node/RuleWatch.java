package egoist.node;

import egoist.node.stream.Streams;
import egoist.node.stream.rule.TopicRules;
import egoist.node.stream.rule.internal.RuleWarnings;
import egoist.node.transport.Reporter;
import egoist.node.view.Member;
import egoist.node.view.NodeProblem;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the member names in the operator's configuration against the actual members of the overlay. It covers the
 * settings that exclude or bias links, expose and forward ports, and accept published messages. If a name there may not
 * refer to the intended member, for example because of a typo, this class adds a warning to the node's list of problems
 * ({@link NodeProblem}).
 */
final class RuleWatch {
    private final Reporter reporter;

    RuleWatch(Reporter reporter) {
        this.reporter = reporter;
    }

    void update(List<String> warnings) {
        reporter.problems(
                "rules",
                warnings.stream()
                        .map(text -> NodeProblem.warning(NodeProblem.Cause.RULE, text))
                        .toList());
    }

    /** Returns the current warnings, and reports the new ones. */
    List<String> check(List<Member> members, LinkRules links, Streams streams, TopicRules topics) {
        List<String> warnings = new ArrayList<>(links.aboutNobody(members));
        warnings.addAll(RuleWarnings.of(streams.rules(), members, streams::whyNoMember));
        warnings.addAll(RuleWarnings.of(topics, members, streams::whyNoMember));
        update(warnings);
        return warnings;
    }
}
