# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L4.2
kind: lab
lesson: L4.2
steps:
  - id: parity
    questions:
      - id: p
        computed: parity
  - id: crash
    questions:
      - id: rebuilt
        computed: rebuilt
  - id: damage
    questions:
      - id: difference
        computed: difference
