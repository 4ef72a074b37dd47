"""Copies the manual for mdBook, builds the site, and checks its links."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SITE = ROOT / "target/site"
RELATIVE_LINK = re.compile(r"(?<=]\()(?!https?:)[^)#]+")


def entries(index: Path, indent: str = "") -> Iterator[str]:
    """Turns an index into lines of SUMMARY.md. The pages of a nested index become subchapters."""
    for line in index.read_text().splitlines():
        if line.startswith("## ") and not indent:
            yield f"\n{line[1:]}\n"
        elif entry := re.match(r"- \[(.+?)]\((.+?)\)", line):
            page = (index.parent / entry[2]).resolve()
            yield f"{indent}- [{entry[1]}]({page.relative_to(ROOT)})"
            if page.name == "README.md":
                yield from entries(page, indent + "  ")


def source_url(file: Path) -> str:
    """Returns the address of a file that is not on the site: on GitHub, or else in this clone."""
    if "GITHUB_REPOSITORY" not in os.environ:
        return file.as_uri()
    commit = "{GITHUB_SERVER_URL}/{GITHUB_REPOSITORY}/blob/{GITHUB_SHA}".format_map(os.environ)
    return f"{commit}/{file.relative_to(ROOT)}"


def with_site_links(page: Path, on_site: set[Path]) -> str:
    def rewrite(link: re.Match[str]) -> str:
        target = (page.parent / link[0]).resolve()
        if not target.exists():
            sys.exit(f"{page} links to {link[0]}, which does not exist")
        # mdBook renames these pages, but not the links to them.
        return link[0].replace("README.md", "index.md") if target in on_site else source_url(target)

    return RELATIVE_LINK.sub(rewrite, page.read_text())


def broken_links(book: Path) -> Iterator[str]:
    """mdBook has its own rules for anchors, so a link that works on GitHub can fail here."""
    for page in book.rglob("*.html"):
        content = page.read_text().partition("<main>")[2].partition("</main>")[0]
        for path, anchor in re.findall(r'(?:href|src|srcset)="(?!\w+:)([^"#]*)#?([^"]*)"', content):
            target = page.parent / path if path else page
            if not target.exists() or (anchor and f'id="{anchor}"' not in target.read_text()):
                yield f"{page} has the broken link {path}#{anchor}"


def main() -> None:
    front = ["[Apiarist](README.md)", "[The manual](docs/README.md)"]
    summary = "\n".join([*front, *entries(ROOT / "docs/README.md")])
    pages = {ROOT / path for path in RELATIVE_LINK.findall(summary)}
    on_site = pages | set((ROOT / "docs").rglob("*"))

    shutil.rmtree(SITE, ignore_errors=True)
    shutil.copytree(ROOT / "docs", SITE / "src/docs")
    shutil.copy(ROOT / "dev/book.toml", SITE)
    shutil.copy(ROOT / "dev/site.css", SITE)
    shutil.copy(ROOT / "dev/site.js", SITE)
    (SITE / "src/SUMMARY.md").write_text(summary)
    for page in pages:
        (SITE / "src" / page.relative_to(ROOT)).write_text(with_site_links(page, on_site))

    subprocess.run(["mdbook", "build", SITE], check=True)
    if broken := list(broken_links(SITE / "book")):
        sys.exit("\n".join(broken))


if __name__ == "__main__":
    main()
