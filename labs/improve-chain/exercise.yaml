# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L2.3
kind: lab
lesson: L2.3
tool: block-builder
steps:
  - id: chain
    questions:
      - id: a
        computed: chain
        unit: "%"
        tolerance: 0.01
  - id: line
    questions:
      - id: pair
        computed: line-pair
        unit: min
        tolerance: 0.5
  - id: offer
    questions:
      - id: best
        computed: best-offer
        options:
          router: false
          line: false
          server: false
