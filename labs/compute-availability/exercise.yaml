# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L2.1
kind: lab
lesson: L2.1
steps:
  - id: now
    questions:
      - id: a
        computed: availability
        unit: "%"
        tolerance: 0.002
      - id: year
        computed: yearly-downtime
        unit: h
        tolerance: 0.1
  - id: offers
    questions:
      - id: better
        computed: better-offer
        options:
          double-mttf: false
          half-mttr: false
          same: false
  - id: goal
    questions:
      - id: mttr
        computed: maximum-mttr
        unit: h
        tolerance: 0.02
