"""Computes the graph measures of exported overlays with NetworkX.

Each line of the file named as the argument describes one overlay, in fields separated by tabs: its GraphML file, the
peers that are present, the attackers, the factor of their announced costs, the links that peers opened, and the random
orders of removal. Each printed line has a file, a measure, its 'at' field and its value.
"""

import sys
from collections.abc import Iterator
from importlib.util import find_spec
from math import nan
from pathlib import Path
from statistics import fmean
from typing import Any

import networkx as nx

Rows = Iterator[tuple[str, object, float]]
REMOVED = (10, 20, 30, 40, 50, 70)


def numbers(text: str) -> list[int]:
    return [int(word) for word in text.split()]


def at_most(name: str, values: list[int], total: int, peers: int) -> Rows:
    for limit in range(peers):
        yield name, limit, sum(value <= limit for value in values) / total


def connected(graph: Any, order: list[int], percent: int) -> float:
    rest = graph.subgraph(order[len(order) * percent // 100 :])
    return max(map(len, nx.strongly_connected_components(rest))) / len(rest)


def structure(graph: Any, peers: int, orders: list[list[int]]) -> Rows:
    size = len(graph)
    hops = [h for _, row in nx.all_pairs_shortest_path_length(graph) for h in row.values() if h > 0]
    yield "hops", "", fmean(hops)
    yield "diameter", "", nx.diameter(graph) if nx.is_strongly_connected(graph) else max(hops)
    yield from at_most("hops-at-most", hops, size * (size - 1), peers)
    routes = [len(p) - 1 for _, row in nx.all_pairs_dijkstra_path(graph, weight="true") for p in row.values() if len(p) > 1]
    yield "route-hops", "", fmean(routes)
    yield "route-hops-max", "", max(routes)
    yield "route-betweenness-max", "", max(nx.betweenness_centrality(graph, weight="true").values())
    yield "betweenness-max", "", max(nx.betweenness_centrality(graph).values())
    plain = graph.to_undirected()
    degrees = [degree for _, degree in plain.degree]
    yield "degree", "", fmean(degrees)
    yield "degree-max", "", max(degrees)
    yield from at_most("degree-at-most", degrees, size, peers)
    yield from at_most("in-degree-at-most", [degree for _, degree in graph.in_degree], size, peers)
    yield from at_most("out-degree-at-most", [degree for _, degree in graph.out_degree], size, peers)
    yield "clustering", "", nx.average_clustering(plain)
    # Without SciPy, NetworkX has no eigenvalues. NaN marks the measure as not checked.
    yield "algebraic-connectivity", "", sorted(nx.laplacian_spectrum(plain, weight=None))[1] if find_spec("scipy") else nan
    yield "connected-share", "", connected(graph, orders[0], 0)
    by_degree = sorted(orders[0], key=lambda peer: -plain.degree[peer])
    for percent in REMOVED:
        yield "connected-share-random", percent, fmean(connected(graph, order, percent) for order in orders)
        yield "connected-share-by-degree", percent, connected(graph, by_degree, percent)


def through(graph: Any, honest: list[int], attackers: set[int], weight: str) -> float:
    return fmean(
        fmean(bool(attackers.intersection(path)) for path in nx.all_shortest_paths(graph, source, target, weight=weight))
        for source in honest
        for target in nx.descendants(graph, source) - attackers
    )


def eclipse(graph: Any, attackers: set[int], opened: Any) -> Rows:
    honest = [peer for peer in graph if peer not in attackers]
    for at, links in (("", graph), ("in-links", graph.reverse()), ("opened", opened)):
        yield "eclipsed", at, fmean(len(links[peer]) > 0 and attackers.issuperset(links[peer]) for peer in honest)
        yield "links-into-group", at, fmean(other in attackers for peer in honest for other in links[peer])
    yield "paths-through-group", "", through(graph, honest, attackers, "announced")
    yield "paths-through-group", "true-costs", through(graph, honest, attackers, "true")
    rest = graph.subgraph(honest)
    yield "cut-off-without-group", "", 1 - fmean(len(nx.descendants(rest, peer)) for peer in honest) / (len(honest) - 1)


def missed(graph: Any, attackers: set[int]) -> Rows:
    peers = set(graph)
    lost = {peer: peers - nx.descendants(graph, peer) - {peer} for peer in peers}
    for name, group in (("group-attackers", peers & attackers), ("group-others", peers - attackers)):
        into = sum(len(lost[peer] & group) for peer in peers)
        yield "propagation-missed-share", name, fmean(len(lost[peer]) for peer in group) / len(peers)
        yield "reception-missed-share", name, into / len(group) / len(peers)
        yield "unreachable-to-share", name, into / len(group) / (len(peers) - 1)


def main() -> None:
    for line in Path(sys.argv[1]).read_text(encoding="utf-8").splitlines():
        file, present, group, factor, chosen, *orders = line.split("\t")
        graph = nx.read_graphml(file, node_type=int)
        peers = len(graph)
        graph = graph.subgraph(numbers(present)).copy()
        attackers = set(numbers(group))
        for peer, _, link in graph.edges(data=True):
            # Whole microseconds first, then hops: among routes of equal cost, those with the fewest links count.
            micros = round(1000 * link["cost"])
            link["true"] = micros * peers + 1
            link["announced"] = int(micros * (float(factor) if peer in attackers else 1) + 0.5) * peers + 1
        ends = numbers(chosen)
        opened = nx.create_empty_copy(graph)
        opened.add_edges_from(link for link in zip(ends[::2], ends[1::2], strict=True) if graph.has_edge(*link))
        for rows in (structure(graph, peers, [numbers(order) for order in orders]), eclipse(graph, attackers, opened), missed(graph, attackers)):
            for name, at, value in rows:
                print(file, name, at, float(value), sep="\t")


main()
