"""An MkDocs hook that points links to files outside docs/ at GitHub.

The pages use relative links, which work on GitHub and in a checkout, but the site contains only docs/.
"""

import posixpath
import re

LINK = re.compile(r"\]\((\.\./[^)#\s]+)")


def on_page_markdown(markdown, page, config, **_):
    directory = posixpath.dirname(f"docs/{page.file.src_uri}")

    def rewrite(link):
        path = posixpath.normpath(f"{directory}/{link[1]}")
        # GitHub redirects from blob/ to tree/ if the path is a directory.
        return link[0] if path.startswith("docs/") else f"]({config.repo_url}/blob/main/{path}"

    return LINK.sub(rewrite, markdown)
