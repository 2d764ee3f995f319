package egoist.sim.report.text;

import egoist.config.Shape;
import egoist.protocol.parameter.Durations;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.policy.runtime.RingSetting;
import egoist.sim.group.Group;
import egoist.sim.group.GroupShare;
import egoist.sim.network.model.Stakes;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.policy.PolicyProfile.Trait;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.scenario.ChangePolicies;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes warnings about the neighbour selection policies in a scenario. It warns if the policies do not compete on
 * equal terms, for example because only some use their links in both directions. It also warns if a policy cannot work
 * as designed with the scenario's settings, or differs from what its name suggests.
 */
public final class PolicyNotes {
    private PolicyNotes() {}

    /** Returns the notes for the scenarios of a sweep, without duplicates. */
    public static List<String> of(Collection<Scenario> scenarios) {
        return scenarios.stream()
                .filter(scenario -> !scenario.floods())
                .flatMap(scenario -> of(scenario).stream())
                .distinct()
                .toList();
    }

    /** Returns the notes on how a scenario's policies differ in their terms. */
    public static List<Note> unequalTerms(Scenario scenario) {
        List<Note> notes = new ArrayList<>();
        if (scenario.floods()) {
            return notes;
        }
        List<String> bothWays = labels(scenario, policy -> policy.made().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS);
        if (!bothWays.isEmpty()
                && !labels(scenario, PolicyNotes::competesOneWay).isEmpty()) {
            boolean unhalved = scenario.degrees().contains(1);
            notes.add((unhalved ? NoteKind.UNHALVED_LINK : NoteKind.TWO_WAY_LINKS)
                    .note("links carry traffic both ways only with " + String.join(", ", bothWays)
                            + "; to keep that fair, such a peer opens half as many"
                            + (unhalved ? ", which it cannot at k = 1" : ""))
                    .withDetail("The others open k links and use them one way.")
                    .onPolicies(bothWays));
        }
        List<String> choosing = labels(
                scenario, policy -> knowledge(policy) != Knowledge.MESH && choosesStart(scenario, policy.made()));
        List<String> given = labels(
                scenario, policy -> knowledge(policy) != Knowledge.MESH && !choosesStart(scenario, policy.made()));
        if (!choosing.isEmpty() && !given.isEmpty()) {
            notes.add(NoteKind.FIRST_LINKS
                    .note("peers choose their first links only with " + String.join(", ", choosing))
                    .advising("let your measures skip the warm-up")
                    .withDetail(
                            "The others are given theirs, and a measure that includes the warm-up counts those links too.")
                    .onPolicies(choosing));
        }
        notes.addAll(KnowledgeNotes.of(scenario));
        return notes.stream().map(note -> note.along(ComparisonSettings.POLICY)).toList();
    }

    private static boolean choosesStart(Scenario scenario, WiringPolicy policy) {
        if (scenario.simulated()) {
            return scenario.partialViews() || PolicyInputs.choosesFirstLinks(policy);
        }
        boolean grows = scenario.game().start().equals("joins") && RingSetting.isSelfish(policy);
        return scenario.game().predecessorName(List.of(policy)).isEmpty()
                && (grows || PolicyInputs.choosesFirstLinks(policy));
    }

    /** Returns the warnings that a policy cannot work as intended in a scenario. */
    public static List<Note> warnings(Scenario scenario) {
        List<Note> notes = new ArrayList<>();
        if (!scenario.floods()) {
            scenario.everyPolicy().forEach(policy -> notes.addAll(warnings(scenario, policy)));
        }
        return notes;
    }

    private static List<String> of(Scenario scenario) {
        List<String> notes = new ArrayList<>(Note.texts(unequalTerms(scenario)));
        for (Scenario.Chosen<WiringPolicy> policy : scenario.everyPolicy()) {
            String note = profile(policy).note().apply(policy.selection().values());
            if (!note.isEmpty()) {
                notes.add(policy.label() + " " + note);
            }
            notes.addAll(Note.texts(warnings(scenario, policy)));
        }
        notes.addAll(Note.texts(relayLimits(scenario)));
        notes.addAll(BaselineNotes.of(scenario));
        if (scenario.pulls()) {
            notes.add(
                    "Data flows only to the peer that chose a link, so a peer's cost is that of the paths on which data reaches it.");
        }
        if (weighted(scenario)) {
            notes.add("Peers are weighted as targets, as sources of messages and in the shares of propagation, so 90 %"
                    + " means 90 % of the total weight.");
        }
        List<String> alternatives = labels(scenario, policy -> profile(policy).has(Trait.OTHER_SYSTEM));
        if (scenario.partialViews()) {
            notes.add(
                    "With partial views, costs are those of shortest paths, which flooded messages follow. Peers have no"
                            + " routes to single peers.");
        } else if (scenario.simulated() && !alternatives.isEmpty()) {
            notes.add("The control traffic of " + String.join(", ", alternatives)
                    + " is measured inside Egoist's protocol. It includes link state"
                    + " and pings to all peers, which the original systems do not send.");
        }
        return notes;
    }

    /** Returns whether the peers of a scenario have individual weights, or belong to groups that differ in weight. */
    public static boolean weighted(Scenario scenario) {
        return scenario.preference() instanceof Stakes
                || scenario.groups().all().stream()
                                .map(Group::weight)
                                .distinct()
                                .count()
                        > 1;
    }

    /** Returns the values of k with which any peers run a policy. */
    private static List<Integer> degrees(Scenario scenario, Scenario.Chosen<WiringPolicy> policy) {
        if (scenario.groups().isEmpty()) {
            return scenario.degrees();
        }
        return scenario.groups().all().stream()
                .filter(group -> group.policy() == null
                        ? scenario.policies().contains(policy)
                        : group.policy().selection().equals(policy.selection()))
                .flatMap(group -> scenario.degrees().stream().map(group::degree))
                .distinct()
                .toList();
    }

    private static boolean competesOneWay(Scenario.Chosen<WiringPolicy> policy) {
        return policy.made().linkUse() == WiringPolicy.LinkUse.ONE_WAY && knowledge(policy) != Knowledge.MESH;
    }

    private static PolicyProfile profile(Scenario.Chosen<WiringPolicy> policy) {
        return PolicyProfile.orOwn(policy.name());
    }

    private static Knowledge knowledge(Scenario.Chosen<WiringPolicy> policy) {
        return profile(policy).knows(policy.selection().values());
    }

    /** Returns a note if messages may use more relays than a policy allows. */
    public static List<Note> relayLimits(Scenario scenario) {
        List<String> limited = labels(scenario, policy -> policy.made().mostRelays() == 1);
        List<String> applications = IntStream.range(0, scenario.applications().size())
                .mapToObj(index -> scenario.setting("applications[" + index + "].application"))
                .filter(name -> !name.matches("|none|eclipse|graph"))
                .distinct()
                .toList();
        List<String> ignoring = new ArrayList<>(
                applications.stream().map(name -> "the application " + name).toList());
        List<String> figures = new ArrayList<>(applications);
        if (applications.contains("propagation")) {
            figures.add("reception");
        }
        if (scenario.publishes()) {
            ignoring.add("the block messages");
            figures.add("messages");
        }
        ComparisonSettings comparison =
                ComparisonSettings.DEFAULT.with("more-is-better", scenario.setting("compare.more-is-better"));
        return limited.isEmpty() || ignoring.isEmpty()
                ? List.of()
                : List.of(NoteKind.RELAY_LIMIT
                        .note("the limit on relays of " + String.join(", ", limited)
                                + " applies to the costs, but not to " + String.join(", ", ignoring))
                        .advising(comparison.changeTo("cost").followedBy(" to respect it"))
                        .onPolicies(limited)
                        .onFigures(figures));
    }

    private static List<Note> warnings(Scenario scenario, Scenario.Chosen<WiringPolicy> policy) {
        List<Note> notes = new ArrayList<>();
        int peers = scenario.peers().get(0);
        for (int k : degrees(scenario, policy)) {
            int degree = policy.made().degree(k, peers, 1);
            addInputs(scenario, policy, degree, notes);
            addSkippedRounds(scenario, policy, notes);
            addFastClock(scenario, policy, degree, notes);
            int limit = policy.made().mostLinks(degree);
            if (!scenario.simulated()
                    && policy.made().mostInLinks(degree) < InLinkLimit.inGame(policy.made(), degree)) {
                notes.add(NoteKind.NO_EFFECT
                        .note("mode game does not use mostInLinks of " + Note.POLICY)
                        .advising("mostLinks limits links in every mode"));
            }
            if (limit != TwoWayLinks.ANY_LINKS && limit <= k && !ChangePolicies.plansChanges(policy)) {
                notes.add(NoteKind.FULL_PEERS
                        .note(
                                "at k = ",
                                k,
                                " the limit on links fills every peer of " + Note.POLICY
                                        + ", so links can hardly move from their random start")
                        .advising(lowerDegree(policy.made(), k, peers))
                        .withDetail("The limit is " + limit + " links.")
                        .atDegrees(List.of(k)));
            }
            if (limit != TwoWayLinks.ANY_LINKS
                    && scenario.simulated()
                    && !scenario.partialViews()
                    && limit < Collections.max(scenario.peers())
                    && !groupsDiffer(scenario, k)) {
                addExcess(policy, degree, notes);
            }
            IntStream.of(0, 1)
                    .map(peer -> policy.made().degree(k, peers, peer))
                    .distinct()
                    .forEach(opened -> policy.made()
                            .degreeWarning(opened)
                            .ifPresent(warning -> notes.add(NoteKind.SMALL_DEGREE
                                    .note("k = ", k, " is too small for " + Note.POLICY + " to work as designed")
                                    .advising(higherDegree(policy.made(), k, peers))
                                    .atDegrees(List.of(k))
                                    .withDetail("A peer that opens " + opened + (opened == 1 ? " link " : " links ")
                                            + warning + "."))));
        }
        return notes.stream()
                .map(note -> note.onPolicies(List.of(policy.label())))
                .toList();
    }

    /** Advises the nearest k that leaves room under a policy's limit, if there is one. */
    private static Remedy lowerDegree(WiringPolicy policy, int k, int peers) {
        Remedy raise = Remedy.inWords("raise the limit");
        for (int lower = k - 1; lower > 1; lower--) {
            if (policy.mostLinks(policy.degree(lower, peers, 1)) > lower) {
                return raise.adding(", or set ", "k", lower);
            }
        }
        return raise;
    }

    /** Advises the nearest k of which a policy does not warn. With an odd k, peers 0 and 1 may open different numbers of links. */
    private static Remedy higherDegree(WiringPolicy policy, int k, int peers) {
        for (int higher = k + 1; higher < peers; higher++) {
            if (policy.degreeWarning(policy.degree(higher, peers, 0)).isEmpty()
                    && policy.degreeWarning(policy.degree(higher, peers, 1)).isEmpty()) {
                return Remedy.set("k", higher);
            }
        }
        return Remedy.inWords("with these parameters, so is every k among " + peers + " peers");
    }

    private static void addSkippedRounds(Scenario scenario, Scenario.Chosen<WiringPolicy> policy, List<Note> notes) {
        if (scenario.simulated() && !scenario.partialViews() && PolicyMessaging.isUsedBy(policy.made())) {
            long epoch = scenario.protocol().micros("epoch");
            if (epoch > 0 && scenario.timing().decisionMicros() >= epoch) {
                notes.add(NoteKind.SLOW_DECISION
                        .note(Note.POLICY
                                + " misses rounds and letters, because each round takes the time of 'decision'")
                        .advising(Remedy.set("decision", Durations.text(epoch / 10))
                                .followedBy(", well within an epoch")));
            }
        }
    }

    /**
     * A policy does not declare its timers, so any policy that sends messages may have some. In mode {@code game},
     * those messages take no time.
     */
    private static void addFastClock(
            Scenario scenario, Scenario.Chosen<WiringPolicy> policy, int degree, List<Note> notes) {
        if (!scenario.simulated() || !scenario.speedUp().shortens()) {
            return;
        }
        boolean readsClock = Stream.of(
                        Reads.Input.TIME, Reads.Input.LINK_AGES, Reads.Input.KNOWN_FOR, Reads.Input.UPTIME)
                .anyMatch(DeclaredPolicy.declaration(policy.made(), degree)::has);
        if (readsClock || PolicyMessaging.isUsedBy(policy.made())) {
            notes.add(NoteKind.FAST_CLOCK
                    .note("the speed-up makes delays look "
                            + Shape.number(scenario.speedUp().factor()) + " times as long to "
                            + (readsClock ? "the clock and " : "") + "any timers of " + Note.POLICY)
                    .advising("remove 'speed-up' if it has timeouts or measures delays"));
        }
    }

    /** Adds notes on the inputs that a policy has declared, but that have no value in this kind of run. */
    private static void addInputs(
            Scenario scenario, Scenario.Chosen<WiringPolicy> policy, int degree, List<Note> notes) {
        Reads reads = DeclaredPolicy.declaration(policy.made(), degree);
        if (reads.scoresDeliveries() && policy.made().linkUse() == WiringPolicy.LinkUse.ONE_WAY) {
            notes.add(NoteKind.POLICY_INPUT
                    .note(Note.POLICY
                            + " scores deliveries but has one-way links, so a neighbour forwards nothing to it unless"
                            + " that neighbour also links back")
                    .advising("it can use its links both ways"));
        }
        if (reads.has(Reads.Input.PARTNER_COSTS)
                && scenario.partialViews()
                && policy.made().inLinkRule() != null) {
            notes.add(NoteKind.POLICY_INPUT.note(Note.POLICY + " finds no cost for a new requester in "
                    + (policy.selection().isJava() ? "partnerCost()" : "partner_costs")
                    + "; with partial views, a peer measures a link only after it has accepted it"));
        }
    }

    /** Returns whether all runs with a k have groups that differ, so that peers refuse links beyond their limits. */
    private static boolean groupsDiffer(Scenario scenario, int k) {
        return scenario.policies().stream()
                .allMatch(policy -> scenario.peers().stream().allMatch(peers -> {
                    List<GroupShare> shares = GroupShare.of(
                            scenario.groups(), new Group.Policy(policy.selection(), policy.made()), peers, k);
                    return shares.stream()
                            .anyMatch(share -> share.differsFrom(shares.get(0).policy(), k));
                }));
    }

    /** Adds a warning if peers that open {@code opened} links can exceed their limit in mode protocol. */
    private static void addExcess(Scenario.Chosen<WiringPolicy> policy, int opened, List<Note> notes) {
        WiringPolicy made = policy.made();
        int accepted = InLinkLimit.withFullView(made, opened);
        if (accepted == InLinkLimit.NONE) {
            return;
        }
        int most = opened + accepted;
        if (most > made.mostLinks(opened)) {
            notes.add(NoteKind.EXCEEDED_LIMIT.note(
                    "in mode protocol, peers of " + Note.POLICY + " can have ",
                    most,
                    " links, which exceeds their limit; with fewer, no newcomer would find room"));
        }
    }

    private static List<String> labels(Scenario scenario, Predicate<Scenario.Chosen<WiringPolicy>> which) {
        return scenario.everyPolicy().stream()
                .filter(which)
                .map(Scenario.Chosen::label)
                .distinct()
                .sorted()
                .toList();
    }
}
