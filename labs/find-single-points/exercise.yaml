# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L3.1
kind: lab
lesson: L3.1
steps:
  - id: built
    questions:
      - id: parts
        computed: as-built
        options:
          switch: false
          ups: false
          PMX1: false
          PMX2: false
          psu: false
          disk: false
        multiple: true
  - id: witness
    questions:
      - id: parts
        computed: with-witness
        options:
          switch: false
          ups: false
          PMX1: false
          PMX2: false
          psu: false
          disk: false
        multiple: true
