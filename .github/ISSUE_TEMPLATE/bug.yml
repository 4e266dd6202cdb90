name: Bug
description: Something does not work as documented, or not as in Serf
body:
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Include commands or manifests that reproduce the problem.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Output
      description: "On Kubernetes, paste the output of `kubectl kserf report`. Elsewhere, paste the output of `kserf doctor` and the agent's log. The report contains no secrets."
      render: text
  - type: input
    id: version
    attributes:
      label: Version
      description: "`kserf version`, and for Kubernetes `kubectl version`"
    validations:
      required: true
