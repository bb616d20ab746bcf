# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L3.3
kind: lab
lesson: L3.3
steps:
  - id: match
    questions:
      - id: stage
        pairs:
          - archive
          - haulier
          - tickets
  - id: interval
    questions:
      - id: minutes
        computed: interval
        unit: min
  - id: sentences
    questions:
      - id: choose
        options:
          rto: true
          slogan: false
          rpo: true
          alternatives: true
          no-backup: false
        multiple: true
