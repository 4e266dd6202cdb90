# The documentation site. CONTRIBUTING.md explains how to build it.
site_name: Kserf
site_description: Serf for Kubernetes
site_url: https://kserf.github.io/kserf/
site_dir: target/site
repo_url: https://github.com/kserf/kserf
edit_uri: edit/main/docs/
exclude_docs: /tools/

theme:
  name: material
  font: false
  features: [content.action.edit, content.code.copy, navigation.footer, navigation.sections, search.highlight, search.suggest]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}

plugins: [search]
hooks: [docs/tools/source_links.py]
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true}

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - Overview: README.md
  - Get started:
      - get-started/playground.md
      - get-started/install.md
      - get-started/first-cluster.md
  - Guides:
      - guides/heal-nodes.md
      - guides/fail-over-a-database.md
      - guides/reset-connections.md
      - guides/gray-failures.md
      - guides/other-healers.md
      - guides/reload-configuration.md
      - guides/send-an-event.md
      - guides/run-scripts.md
      - guides/rotate-keys.md
      - guides/kubectl.md
      - guides/ui.md
      - guides/two-data-centres.md
      - guides/spectator.md
      - guides/replace-serf.md
      - guides/library.md
      - guides/discovery.md
      - guides/rpc-client.md
  - Concepts:
      - concepts/ladder.md
      - concepts/healing.md
      - concepts/fencing.md
      - concepts/events.md
      - concepts/operator.md
      - concepts/security.md
      - concepts/comparison.md
  - Reference:
      - reference/custom-resources.md
      - reference/versions.md
      - reference/agent.md
      - reference/images.md
      - reference/troubleshooting.md
      - reference/metrics.md
      - reference/faults.md
      - reference/performance.md
      - reference/healing-matrix.md
      - reference/serf-compatibility.md
