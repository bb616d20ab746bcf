# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L2.2
kind: lab
lesson: L2.2
steps:
  - id: table
    questions:
      - id: row-h-99.5
        computed: row1
        unit: h
      - id: row-h-99.9
        computed: row2
        unit: h
      - id: row-min-99.99
        computed: row3
        unit: min
      - id: row-s-99.999
        computed: row4
        unit: s
  - id: outage
    questions:
      - id: reached
        computed: reached
        unit: "%"
        tolerance: 0.002
