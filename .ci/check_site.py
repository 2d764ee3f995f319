"""Fails if the site that .github/site built has a broken link or image, or no search: check_site.py FOLDER"""

import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class Page(HTMLParser):
    """The ids of an HTML file, and the addresses that it refers to."""

    def __init__(self, file: Path) -> None:
        super().__init__()
        self.ids: set[str] = set()
        self.addresses: list[str] = []
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.ids.add(value)
            elif value and name in ("href", "src") and tag != "base":
                self.addresses.append(value)


def problems(site: Path) -> list[str]:
    """Returns one line for each thing that is missing from the site."""
    pages = {file: Page(file) for file in sorted(site.rglob("*.html"))}
    found = [] if any(site.glob("searchindex*.js")) else ["the search index is missing"]
    for file, page in pages.items():
        for address in page.addresses:
            url = urlsplit(address)
            if url.scheme or url.netloc:
                continue
            target = (file.parent / unquote(url.path)).resolve() if url.path else file
            if not (target.is_relative_to(site) and target.exists()):
                found.append(f"{file.relative_to(site)}: no file {address}")
            elif url.fragment and target in pages and unquote(url.fragment) not in pages[target].ids:
                found.append(f"{file.relative_to(site)}: no heading {address}")
    return found


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit("\n".join(problems(Path(sys.argv[1]).resolve())) or 0)
