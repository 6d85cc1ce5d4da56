"""Adapts Markdown that is written for GitHub to MkDocs."""

import logging
import re
from pathlib import Path

log = logging.getLogger("mkdocs.hooks")


def on_page_markdown(markdown, page, config, **_):
    # Front matter could set this too, but GitHub would display it.
    if page.file.src_uri in ("disaster-recovery.md", "conditions.md"):
        page.meta["search"] = {"boost": 2}
    return link_to_repository(adapt_lists(markdown), page, config)


def link_to_repository(markdown, page, config):
    """Points links that leave the manual to the repository. A missing file fails the build."""
    docs = Path(config.docs_dir).resolve()

    def replace(link):
        target = (Path(page.file.abs_src_path).parent / link[1]).resolve()
        if target.is_relative_to(docs):
            return link[0]
        if not target.exists():
            log.warning("%s links to %s, which does not exist", page.file.src_uri, link[1])
        return f"]({config.repo_url}/blob/main/{target.relative_to(docs.parent)}"

    return re.sub(r"\]\((\.\./[^#)]+)", replace, markdown)


def adapt_lists(markdown):
    """Indents the content of list items by four spaces, and adds the blank lines that Python-Markdown needs before items."""
    lines, padding, in_code, in_first_paragraph = [], "", False, False
    for line in markdown.splitlines():
        if not in_code and (marker := re.match(r"(-|\d+\.) ", line)):
            if not in_first_paragraph:
                lines.append("")
            padding, in_first_paragraph = " " * (4 - marker.end()), True
        elif line.startswith(" "):
            line = padding + line
        else:
            in_first_paragraph = False
            if line:
                padding = ""
        if line.lstrip().startswith("```"):
            in_code = not in_code
        lines.append(line)
    return "\n".join(lines)
