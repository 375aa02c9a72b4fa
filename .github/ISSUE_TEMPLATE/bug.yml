name: Something is wrong
description: The page, a lesson or a command fails, or differs from real Kubernetes.
labels: [bug]
body:
  - type: textarea
    id: run
    attributes:
      label: Link to the run
      description: >-
        Copy it from **Share**, or attach the saved file if the run is too long for a link. A run is deterministic, so this reproduces it
        exactly. It contains everything that you typed and applied, Secrets included. Without a run, give the commands.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what you expected
      description: If a real cluster behaves differently, paste its output and its version.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Wheelhouse version, and browser or Node.js version
