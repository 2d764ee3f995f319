package egoist.node.stream.route;

import egoist.node.identity.GlobalId;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.protocol.message.Leaving;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Builds the links that member 1 knows. Members are numbered from 1. */
public final class LinkGraphs {
    private LinkGraphs() {}

    public static GlobalId id(int member) {
        return new GlobalId(member, member);
    }

    /** Returns the graph of one-way links, each of which is given by its two ends and its cost. */
    public static LinkGraph of(PathAlgebra algebra, int members, List<int[]> links) {
        List<Announced> database = new ArrayList<>();
        List<Link> own = new ArrayList<>();
        for (int[] link : links) {
            Announced.Target to = new Announced.Target(id(link[1]).toString(), link[2]);
            database.add(new Announced(id(link[0]).toString(), 0, 0, Leaving.NO, List.of(to)));
            if (link[0] == 1 || link[1] == 1) {
                own.add(new Link(id(link[0] + link[1] - 1).toString(), link[0] == 1, false, link[2]));
            }
        }
        List<Member> alive = IntStream.rangeClosed(1, members)
                .mapToObj(
                        each -> new Member(id(each).toString(), "", "", Member.State.ALIVE, each == 1, -1, -1, "none"))
                .toList();
        return LinkGraph.of(algebra, alive, database, own);
    }
}
