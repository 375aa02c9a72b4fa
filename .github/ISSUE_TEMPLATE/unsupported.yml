name: Something is missing
description: A command, flag, image or feature that you need is not simulated.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What you were trying to do
      description: Link to the guide, course or manifest that you followed, if it is public.
    validations:
      required: true
  - type: textarea
    id: run
    attributes:
      label: Link to the run
      description: Copy it from **Share**. It contains everything that you typed and applied, Secrets included.
