site_name: Notes
theme:
  name: material
  font: false
  palette:
    - scheme: default
      toggle: { icon: material/weather-night, name: Dark mode }
    - scheme: slate
      toggle: { icon: material/weather-sunny, name: Light mode }
extra_javascript: [wheelhouse/embed/wheelhouse-cluster.classic.js]
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - { name: wheelhouse, class: wheelhouse }
